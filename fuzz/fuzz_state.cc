// A node with replicated state and two members receives arbitrary frames, requests and responses
// while it writes. Stamps must never decrease, maps must stay within their limits, it must send
// only messages that decode, and never be due in the past.
#include <gossipod/assert.h>
#include <gossipod/limits.h>
#include <gossipod/swim/node.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "input.h"
#include "wire/codec.h"
#include "wire/state_frame.h"

namespace {

using namespace gossipod;

// The members "a", "b" and "c" are at 10.0.0.1 to 10.0.0.3, as in the golden bytes. This is "c".
Endpoint state_host(std::string_view name) {
  const auto last = static_cast<std::uint8_t>(name[0] - 'a' + 1);
  return Endpoint::from_address(std::array<std::uint8_t, 4>{10, 0, 0, last}, 7946)
      .value_or(Endpoint{});
}

Config state_config() {
  Config config;
  config.name = "c";
  config.state = true;
  config.state_bytes = 3000;
  return config;
}

class StateTarget {
 public:
  StateTarget() {
    admit("a");
    admit("b");
  }

  void step(fuzz::Input& in) {
    const std::uint8_t action = in.byte();
    const std::uint8_t amount = in.byte();
    const std::string_view peer = action / 8 % 2 == 0 ? "a" : "b";
    const Endpoint from = state_host(peer);
    switch (action % 8) {
      case 0:
        pass(std::chrono::milliseconds{amount * amount});
        break;
      case 1:
        static_cast<void>(node_.update_state(
            now_, StateBatch{}
                      .set(std::to_string(amount % 8), std::string(std::size_t{amount} * 8, 'x'))
                      .erase(std::to_string(action / 32))));
        break;
      case 2:
        change_membership(peer, amount);
        break;
      case 3:
        node_.on_stream_message(now_, StreamId{StreamId::incoming_bit | ++accepted_}, from,
                                wire::Ping{.node = "c", .state_request = in.bytes(amount)});
        break;
      case 4:
        respond(from, in.bytes(amount));
        break;
      case 5:
        node_.sync_state(now_, 1);
        break;
      default:
        node_.on_message(now_, {from, now_}, wire::Nack{.state_frame = in.bytes(amount)});
    }
    drain();
    node_.check_invariants();
  }

 private:
  void admit(std::string_view name) {
    constexpr std::array<std::uint8_t, 6> versions{1, 5, 2, 0, 0, 0};
    const Endpoint at = state_host(name);
    node_.on_message(
        now_, {at, now_},
        wire::Alive{Incarnation{++incarnation_}, name, at.address(), at.port, {}, versions});
  }

  void change_membership(std::string_view peer, std::uint8_t choice) {
    if (choice == 0xff) return node_.leave(now_, 1);
    if (choice % 2 == 0) return admit(peer);
    node_.on_message(now_, {state_host(peer), now_},
                     wire::Dead{Incarnation{incarnation_}, peer, peer});
  }

  void respond(const Endpoint& from, Bytes response) {
    if (opened_.empty()) return;
    const StreamId stream = opened_.back();
    opened_.pop_back();
    if (response.size() == 1) return node_.on_stream_closed(now_, stream, nullptr);
    node_.on_stream_opened(now_, stream);
    node_.on_stream_message(now_, stream, from, wire::Ack{.state_response = response});
  }

  void pass(Duration span) {
    const TimePoint end = now_ + span;
    while (node_.next_deadline() <= end) {
      now_ = std::max(now_, node_.next_deadline());
      node_.on_deadline(now_);
      drain();
      GOSSIPOD_ASSERT(node_.next_deadline() > now_);
    }
    now_ = end;
  }

  static void check_sent(Bytes message) {
    wire::Reader reader{message.subspan(1)};
    const auto type = wire::Type{message[0]};
    if (wire::Nack nack; type == wire::Type::nack && wire::decode(reader, nack)) {
      GOSSIPOD_ASSERT(nack.state_frame.empty() || wire::decode_state_frame(nack.state_frame));
    } else if (wire::Ping ping; type == wire::Type::ping && wire::decode(reader, ping)) {
      GOSSIPOD_ASSERT(ping.state_request.empty() || wire::decode_pull_request(ping.state_request));
    } else if (wire::Ack ack; type == wire::Type::ack && wire::decode(reader, ack)) {
      GOSSIPOD_ASSERT(ack.state_response.empty() || wire::decode_pull_response(ack.state_response));
    }
  }

  void check_read(std::string_view owner, const State& map) {
    Stamp& highest = highest_[std::string{owner}];
    GOSSIPOD_ASSERT(map.stamp() >= highest);
    highest = map.stamp();
    std::size_t bytes = 0;
    std::string_view previous;
    for (const auto [key, value] : map) {
      GOSSIPOD_ASSERT(key > previous && map.get(key) == value);
      previous = key;
      bytes += key.size() + value.size();
    }
    GOSSIPOD_ASSERT(bytes == map.bytes() && bytes <= limits::state_map_bytes_max);
  }

  void drain() {
    while (const auto packet = node_.poll_transmit(now_, out_)) {
      check_sent(Bytes{out_}.first(packet->bytes));
    }
    while (const auto order = node_.poll_stream()) {
      if (order->kind == swim::StreamOrder::Kind::open) opened_.push_back(order->stream);
      if (order->kind == swim::StreamOrder::Kind::write) check_sent(*order->bytes);
    }
    while (const auto update = node_.poll_state_update()) {
      if (update->map) check_read(update->who->name(), *update->map);
    }
    while (node_.poll_event()) {
    }
  }

  TimePoint now_{std::chrono::hours{1}};
  Counters counters_;
  swim::Node node_{state_config(),
                   {.local = state_host("c"),
                    .pool = std::make_shared<swim::IdentityPool>(1),
                    .counters = &counters_},
                   now_};
  std::vector<std::uint8_t> out_ =
      std::vector<std::uint8_t>(limits::packet_bytes - limits::crc_bytes);
  std::vector<StreamId> opened_;
  std::map<std::string, Stamp> highest_;
  std::uint32_t incarnation_ = 0;
  std::uint32_t accepted_ = 0;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  fuzz::Input in{data, size};
  StateTarget target;
  for (int steps = 0; steps < 64 && !in.empty(); ++steps) target.step(in);
  return 0;
}
