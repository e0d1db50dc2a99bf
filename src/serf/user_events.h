// UserEvents: delivers each user event to the application once. Every push-pull carries the most
// recent events, so a member that depends on gossip and missed it receives them later.
#pragma once

#include <string>
#include <string_view>

#include "serf/broadcaster.h"
#include "serf/context.h"
#include "serf/cutoff.h"
#include "serf/history.h"
#include "serf/lamport_clock.h"
#include "serf/messages.h"

namespace gossipod::serf {

// How long the bytes of a stream may have waited for this process. Unlike a datagram,
// they have no time of arrival, so the ages in a push-pull would omit a pause of the process.
class StreamDelay {
 public:
  explicit StreamDelay(TimePoint now) : turn_at_{now} {}

  void on_turn(TimePoint now) {
    if (now - turn_at_ >= longest_gap_ || now - gap_ended_ > reading_time) {
      longest_gap_ = now - turn_at_;
      gap_ended_ = now;
    }
    turn_at_ = now;
  }
  [[nodiscard]] Duration at_most() const { return longest_gap_; }

 private:
  static constexpr Duration reading_time = std::chrono::seconds{2};  // of what has waited

  TimePoint turn_at_;
  Duration longest_gap_{};  // between recent turns
  TimePoint gap_ended_{};
};

class UserEvents {
 public:
  UserEvents(Context& context, Broadcaster& broadcaster, const Snapshot& snapshot);

  // `admitted_at` is as in swim::MulticastOptions.
  Result<void> send(std::string_view name, std::string_view payload, bool coalesce,
                    std::optional<TimePoint> admitted_at);
  // Queues a new gossiped event for forwarding.
  void take(const UserEvent& event, Bytes encoded, const Copy& copy);
  // Call at the beginning of each turn of the event loop.
  void on_turn() { stream_delay_.on_turn(context_.now); }
  void on_join_call() { cutoff_.on_join_call(context_.now); }
  [[nodiscard]] bool may_skip(TimePoint sent_at) const { return cutoff_.may_skip(sent_at); }
  void allow_replay() { cutoff_.allow_replay(); }

  // Returns the bytes for State::rest.
  [[nodiscard]] std::string write(State& state) const;
  enum class Skip : std::uint8_t {
    nothing,
    history,     // the peer's events, except those that still come by multicast
    everything,  // those too
  };
  void merge(const State& state, Skip skip);
  [[nodiscard]] LamportTime time() const { return clock_.time(); }

 private:
  History::Verdict deliver(const UserEvent& event, const Copy& copy);
  void record_as_old(const State& state);

  Context& context_;
  Broadcaster& broadcaster_;
  LamportClock clock_;
  Cutoff cutoff_{context_.now, context_.node.uses_multicast(), context_.config.stream_timeout};
  History history_;
  std::optional<LamportTime> resumed_at_;  // the snapshot's clock, until a peer's is known
  StreamDelay stream_delay_{context_.now};
};

}  // namespace gossipod::serf
