// Context: what all parts of one machine share: who we are, chance, the seams, and what is told to
// the application.
#pragma once

#include <gossipod/config.h>
#include <gossipod/swim/delegate.h>
#include <gossipod/swim/identity.h>
#include <gossipod/swim/types.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>

#include "base/packet_overhead.h"
#include "base/reporter.h"
#include "base/rng.h"
#include "base/secret.h"
#include "swim/common/fifo.h"
#include "swim/common/own_identity.h"

namespace gossipod::swim {

// Our own ways to find out who is dead belong to suspicions.
[[nodiscard]] inline Config for_level(Config config) {
  if (config.level != Level::suspicion) use_memberlist_detector(config);
  return config;
}

// When a datagram arrived, which the ages in it refer to. That may be after `now`.
[[nodiscard]] inline TimePoint actual_time(const Arrival& arrival, TimePoint now) {
  return std::min(arrival.at, now) + arrival.after_now;
}

// How many members are joining together with this node. Only MassJoin changes it.
struct JoinPhase {
  bool catching_up = false;  // thousands: see CatchUp
  bool in_a_crowd = false;   // hundreds or more
  bool mass_start = false;   // hundreds, and all of them catch up by push-pull: see Formation
};

struct Context {
  Context(const Config& configuration, const NodeContext& given)
      : config{for_level(without_keys(configuration))},
        packet_room{configuration.packet_bytes - packet_overhead(configuration).total()},
        has_keys{!configuration.keys.empty()},
        packs_messages{given.packs_messages},
        rng{given.seed},
        pool{given.pool},
        delegate{given.delegate},
        reporter{given.observer, given.counters},
        bind_port{given.local.port},
        keeps_streams{given.keeps_streams},
        stream_ends{given.stream_ends},
        use_connection{given.use_connection},
        check_peer{given.check_peer},
        answers_find_us{given.sends_from_local &&
                        advertised(configuration, given.local) == given.local} {}

  // The outcome of something the application asked for.
  void done(OperationId operation, std::optional<Error> error = std::nullopt,
            bool reached_self = false) {
    if (operation == 0) return;
    events.push({.kind = Event::Kind::done,
                 .reached_self = reached_self,
                 .operation = operation,
                 .error = std::move(error)});
  }

  // It has not come to that yet.
  void delayed(OperationId operation, const Error& why) {
    if (operation == 0) return;
    events.push({.kind = Event::Kind::delayed, .operation = operation, .error = why});
  }

  struct UserMessage {
    const Endpoint& from;
    Bytes payload;
    bool reliable = false;
    std::optional<TimePoint> multicast_at{};
    std::optional<TimePoint> arrived{};  // if it may have waited in the socket
    std::string_view sender_name{};
  };
  // Passes a message to the delegate or the application.
  void deliver(TimePoint now, const UserMessage& message);
  void report_missed(TimePoint now, const Endpoint& origin, std::uint64_t count,
                     std::optional<std::uint64_t> session);
  [[nodiscard]] std::optional<Event> next_event();
  // An empty message takes memory too.
  [[nodiscard]] static std::size_t cost_of(std::size_t payload) { return sizeof(Event) + payload; }

  // The failure detector runs until a leave is over, because dead members must not delay it.
  [[nodiscard]] bool has_left() const { return leaving && !departing; }

  // There are ticks at which something is told.
  [[nodiscard]] bool gossips() const {
    return config.level != Level::basic && config.gossip_nodes > 0 &&
           config.gossip_interval > Duration{0};
  }

  // Packets are datagrams, but may use a connection instead: see StreamFallback.
  [[nodiscard]] bool falls_back() const {
    return use_connection && config.stream_fallback &&
           config.packet_transport == PacketTransport::udp;
  }
  // A member that datagrams may not reach. It waits here for StreamFallback.
  struct PathDoubt {
    enum class Evidence : std::uint8_t { none, timeouts, stream_ack, answered };
    IdentityRef who;
    Evidence evidence = Evidence::none;
  };

  // Dropped because a bound is reached: counted and told.
  void drop(TimePoint now, Counter why, const Endpoint& from) {
    reporter.count(why);
    reporter.tell_drop(now, why, from);
  }

  // Dropped because too much of its kind waits already.
  void drop_overload(TimePoint now) {
    reporter.count(Counter::drop_overload);
    tell_overload(now);
  }
  void tell_overload(TimePoint now) {
    reporter.tell_limited(now, Fact::Level::warning, Fact::Id::packet_dropped,
                          {{"reason", std::string_view{"overload"}}});
  }

  const Config config;
  // The longest message that can go out as a datagram, alone.
  const std::size_t packet_room;
  const bool has_keys;
  const bool packs_messages;
  Rng rng;
  std::shared_ptr<IdentityPool> pool;
  Delegate* delegate;  // may be null
  Reporter reporter;
  Fifo<Event, 0> events;  // in the steady state there are none
  Fifo<PathDoubt, 0> path_doubts;
  std::size_t undelivered_bytes = 0;   // of them, the messages
  std::uint64_t dropped_messages = 0;  // by deliver(), and not yet reported
  // How late our turns have been of late. Others on this machine answer as late.
  Duration lateness{};
  void on_turn(Duration late) { lateness = std::max(late, lateness - lateness / 8); }
  // The port that a message means by `stated`.
  [[nodiscard]] std::uint16_t port_of(std::uint16_t stated) const {
    return stated == 0 || config.protocol_version < 2 ? bind_port : stated;
  }
  // For wire::Ack::uptime.
  [[nodiscard]] std::int64_t uptime(TimePoint now) const {
    return 1 + (now - started) / std::chrono::milliseconds{1};
  }
  MemberIndex self;
  const std::uint16_t bind_port;  // what a claim without a port means
  const bool keeps_streams;       // the link does
  const std::function<std::optional<StreamEnds>(StreamId)> stream_ends;   // may be empty
  const std::function<void(const Endpoint&, Duration)> use_connection;    // may be empty
  const std::function<std::optional<Error>(const Endpoint&)> check_peer;  // may be empty
  bool answers_find_us;                       // what is sent back to where our datagrams come from
  std::optional<std::uint64_t> state_digest;  // set by Replicas, with Config::state
  TimePoint started;
  TimePoint refuted_at = TimePoint::min();
  bool leaving = false;    // from leave() on, for good
  bool departing = false;  // a leave is in progress: see Departure
  bool moving = false;     // others hear our goodbye from the old address
};

// True if packets to this member get a checksum. `peer` may be null.
[[nodiscard]] inline bool wants_crc(const IdentityRef& peer) {
  return peer && peer->versions().protocol_max >= 5;
}

[[nodiscard]] Error over_limit(const char* field, std::size_t size, std::size_t most,
                               const char* unit = "bytes");
[[nodiscard]] Error message_too_large(std::size_t bytes, std::size_t bytes_max);

}  // namespace gossipod::swim
