// A single Serf state machine, "n1" at 10.0.0.1, that receives its inputs directly from the test.
#pragma once

#include <array>
#include <memory>
#include <string>
#include <vector>

#include "serf/codec.h"
#include "serf/machine.h"

namespace gossipod::serf::test {

class LoneMachine {
 public:
  explicit LoneMachine(const Options& options = {}, const Snapshot& snapshot = {})
      : machine{*configure(*ConfigBuilder{}.with_name("n1").with_key(std::string(32, 'a')).build(),
                           options),
                options,
                snapshot,
                {.local = at(1),
                 .pool = std::make_shared<swim::IdentityPool>(1),
                 .counters = &counters},
                now} {}

  static Endpoint at(std::uint8_t last) {
    return *Endpoint::from_address(std::array<std::uint8_t, 4>{10, 0, 0, last}, 7946);
  }

  void receive_swim(const wire::Message& message) {
    machine.node().on_message(now, {at(9), now}, message);
    machine.settle(now);
  }
  void receive_bytes(Bytes message) { receive_swim(wire::User{message}); }
  // Returns true if the message was queued for gossip.
  template <class M>
  bool receive(const M& message) {
    const auto before = queued();
    receive_bytes(as_bytes(encode(message)));
    return queued() > before;
  }
  void mark_alive(std::string_view name, std::uint8_t last, std::uint32_t incarnation = 1,
                  Bytes metadata = {}) {
    constexpr std::array<std::uint8_t, 6> versions{1, 5, 2, 2, 5, 5};
    receive_swim(wire::Alive{.incarnation = Incarnation{incarnation},
                             .node = name,
                             .address = at(last).address(),
                             .port = 7946,
                             .metadata = metadata,
                             .versions = versions});
  }
  void mark_dead(std::string_view name, std::string_view by, std::uint32_t incarnation = 1) {
    receive_swim(wire::Dead{.incarnation = Incarnation{incarnation}, .node = name, .from = by});
  }
  void merge(Bytes state) {
    machine.delegate().merge_remote_state(state, false);
    machine.settle(now);
  }
  // Advances only the Serf layer's clock, so no probes are sent.
  void pass(Duration span) { machine.settle(now += span); }

  // Valid until the next call.
  State state() { return decode<State>(machine.delegate().local_state(false)).value(); }
  LamportTime time_of(std::string_view name) {
    const State all = state();
    for (const auto& [member, ltime] : items(all.status_times)) {
      if (member == name) return ltime;
    }
    return 0;
  }
  [[nodiscard]] Status status_of(std::string_view name) const {
    const Member* const member = machine.roster().find(name);
    return member == nullptr ? Status::none : member->status;
  }
  [[nodiscard]] std::uint64_t queued() const {
    const Stats stats = machine.stats();
    return stats.intent_queue + stats.event_queue + stats.query_queue;
  }
  // The destinations of all messages of this type that were sent in their own datagram.
  std::vector<Endpoint> sent(std::uint8_t type) {
    std::vector<Endpoint> to;
    std::array<std::uint8_t, limits::packet_bytes> out{};
    while (const auto packet = machine.node().poll_transmit(now, out)) {
      if (out[0] == 8 && out[1] == type) to.push_back(packet->to.endpoint);
    }
    return to;
  }

  TimePoint now{std::chrono::hours{1}};
  Counters counters;
  Machine machine;
};

}  // namespace gossipod::serf::test
