// own_machine: a custom protocol layer on top of membership. It wraps a swim::Node, sees all of the
// node's input and output, and satisfies swim::Machine itself, so a session can drive it. This
// layer counts received messages. Two members that use it run on one event loop.
#include <cstdint>
#include <cstdio>
#include <optional>
#include <utility>

#include "own_node.h"
#include "poll_reactor.h"

class CountingMachine {
 public:
  using Event = swim::Event;

  CountingMachine(const Config& config, const swim::NodeContext& context, TimePoint now)
      : node_{config, context, now} {}
  swim::Node& node() { return node_; }
  [[nodiscard]] std::uint64_t heard() const { return heard_; }

  void on_message(TimePoint now, const Arrival& arrival, const wire::Message& message) {
    ++heard_;
    node_.on_message(now, arrival, message);
  }
  void on_stream_message(TimePoint now, StreamId stream, const Endpoint& from,
                         const wire::StreamMessage& message) {
    ++heard_;
    node_.on_stream_message(now, stream, from, message);
  }
  void on_stream_opened(TimePoint now, StreamId stream) { node_.on_stream_opened(now, stream); }
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why) {
    node_.on_stream_closed(now, stream, why);
  }
  void on_deadline(TimePoint now) { node_.on_deadline(now); }
  std::optional<swim::Transmit> poll_transmit(TimePoint now, MutableBytes out) {
    return node_.poll_transmit(now, out);
  }
  std::optional<swim::StreamOrder> poll_stream() { return node_.poll_stream(); }
  std::optional<Event> poll_event() { return node_.poll_event(); }
  [[nodiscard]] TimePoint next_deadline() const { return node_.next_deadline(); }

 private:
  swim::Node node_;
  std::uint64_t heard_ = 0;
};

int main() {
  PollReactor reactor;
  runtime::SocketEngine engine{reactor};
  OwnNode<CountingMachine> anna{engine};
  OwnNode<CountingMachine> bert{engine};
  for (const auto& [member, name] : {std::pair{&anna, "anna"}, std::pair{&bert, "bert"}}) {
    const auto config = ConfigBuilder{}.with_name(name).with_port(0).build();
    if (!config) return report(config.error());
    if (auto started = member->start(*config); !started) return report(started.error());
  }
  const auto until = steady_clock::now() + 30s;
  bert.ask([&](CountingMachine& machine, TimePoint now) {
    machine.node().join(now, 1, {anna.local(), {}});
  });
  // The join exchanges one TCP message in each direction. After that, the members ping each other.
  const auto met = [&] { return anna.machine().heard() > 1 && bert.machine().heard() > 1; };
  while (!met() && steady_clock::now() < until) reactor.turn(engine);
  if (met()) std::puts("both have heard the other");
  return met() ? 0 : 1;
}
