// OwnNode: runs one member on a custom event loop, for any state machine. It owns the session and
// the link, drives each loop iteration, and prints joins and leaves.
//
// Threads: not thread-safe.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/reactor.h>
#include <gossipod/session/session.h>

#include <cstdio>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

using namespace gossipod;

template <swim::Machine Machine>
class OwnNode final : public Sink {
 public:
  explicit OwnNode(runtime::SocketEngine& engine) : engine_{engine} {}

  Result<void> start(const Config& config) {
    auto link = engine_.attach({config.bind}, *this);
    if (!link) return link.error();
    link_ = *std::move(link);
    name_ = config.name;
    frame_.resize(config.packet_bytes + limits::headroom + limits::tailroom);
    swim::NodeContext node;
    node.local = link_->local();
    node.counters = &counters_;
    engine_.entropy().fill({reinterpret_cast<std::uint8_t*>(&node.seed), sizeof node.seed});
    node.pool = std::make_shared<swim::IdentityPool>(node.seed);
    session::SessionContext around;
    around.entropy = &engine_.entropy();
    around.counters = &counters_;
    session_.emplace(config, around, Machine{config, node, engine_.now()});
    return {};
  }
  // Call between loop iterations. The request is processed in the next one, which starts at once.
  template <class Ask>
  void ask(Ask ask) {
    ask(session_->machine(), engine_.now());
    due_ = true;
    engine_.reschedule(*this);
  }
  [[nodiscard]] const Machine& machine() const { return session_->machine(); }
  [[nodiscard]] Endpoint local() const { return link_->local(); }
  [[nodiscard]] bool is_over(swim::OperationId operation) const { return over_ == operation; }
  [[nodiscard]] int left() const { return left_; }

  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override {
    for (const auto& datagram : batch) session_->on_packet(now, datagram);
  }
  void on_stream_accepted(TimePoint now, StreamId id, const Endpoint& from) noexcept override {
    session_->on_stream_accepted(now, id, from);
  }
  void on_stream_opened(TimePoint now, StreamId id) noexcept override {
    session_->on_stream_opened(now, id);
  }
  void on_stream_bytes(TimePoint now, StreamId id, Bytes bytes) noexcept override {
    session_->on_stream_bytes(now, id, bytes);
  }
  void on_stream_written(TimePoint now, StreamId id) noexcept override {
    session_->on_stream_written(now, id);
  }
  void on_stream_peer_finished(TimePoint now, StreamId id) noexcept override {
    session_->on_stream_peer_finished(now, id);
  }
  void on_stream_closed(TimePoint now, StreamId id, const Error* why) noexcept override {
    session_->on_stream_closed(now, id, why);
  }
  // Timeouts are handled only after the socket is drained: a queued datagram may refute a
  // suspicion.
  void on_turn(TimePoint now, bool drained) noexcept override {
    due_ = false;
    if (drained && session_->next_deadline() <= now) session_->on_deadline(now);
    bool more = true;
    while (more) {
      while (const auto packet = session_->poll_packet(now, frame_)) link_->send({&*packet, 1});
      more = false;
      for (; auto order = session_->poll_link(now); more = true) execute(*order);
    }
    while (const auto event = session_->poll_event()) print_event(*event);
  }
  [[nodiscard]] TimePoint next_deadline() const noexcept override {
    return due_ ? TimePoint{} : session_ ? session_->next_deadline() : never;
  }

 private:
  void execute(session::LinkOrder& order) {
    using Kind = session::LinkOrder::Kind;
    if (order.kind == Kind::open) link_->open(order.stream, order.peer);
    if (order.kind == Kind::write) link_->write(order.stream, std::move(order.bytes));
    if (order.kind == Kind::finish) link_->finish(order.stream);
    if (order.kind == Kind::close) link_->close(order.stream);
    if (order.kind == Kind::reset) link_->reset(order.stream);
    if (order.kind == Kind::pause) link_->pause(order.stream, true);
    if (order.kind == Kind::resume) link_->pause(order.stream, false);
  }
  void print_event(const swim::Event& event) {
    using Kind = swim::Event::Kind;
    if (event.kind == Kind::done) over_ = event.operation;
    if (event.error) report(*event.error);
    if (event.kind != Kind::join && event.kind != Kind::leave) return;
    std::printf("%s: %s %s\n", name_.c_str(), event.kind == Kind::join ? "join" : "leave",
                std::string{event.who->name()}.c_str());
    if (event.kind == Kind::leave) ++left_;
  }

  runtime::SocketEngine& engine_;
  std::string name_;
  Counters counters_;
  std::vector<std::uint8_t> frame_;  // buffer for outgoing packets
  std::unique_ptr<Link> link_;
  std::optional<session::Session<Machine>> session_;
  bool due_ = false;
  swim::OperationId over_ = 0;
  int left_ = 0;
};
