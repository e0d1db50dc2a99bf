// Cutoff: separates new events or queries from those that precede this process, which an earlier
// process of the member may have delivered. A copy's age decides. Lamport times are only the
// fallback, because the clocks of clusters that merge are unrelated.
#pragma once

#include <gossipod/serf/types.h>

#include <cstdint>
#include <optional>
#include <utility>

#include "serf/copy.h"
#include "serf/seen_messages.h"

namespace gossipod::serf {

class Cutoff {
 public:
  enum class Verdict : std::uint8_t {
    deliver,
    withhold,  // it is remembered and forwarded, and another copy may be delivered
    defer,     // the same, but it is new: multicast or a later replay must deliver it
    ignore,
  };

  // An age excludes the time in transit, which TCP can extend to `push_pull_delay_max`.
  Cutoff(TimePoint started, bool has_multicast, Duration push_pull_delay_max = {})
      : started_{started},
        has_multicast_{has_multicast},
        push_pull_delay_max_{push_pull_delay_max} {}

  // Messages from before the start are wanted, unless they are skipped.
  void allow_replay() { replays_ = true; }
  // These two ignore messages if gossip or a push-pull brings them.
  void skip_seen(SeenMessages by_earlier_process) { skipped_ = std::move(by_earlier_process); }
  void skip_through(LamportTime ltime) { skipped_.add_through(ltime); }
  void on_join_call(TimePoint now);
  // Also ignores what multicast brings, if it is before `ltime` and was sent before now, and not
  // long after the call.
  void skip_multicast_to(TimePoint now, LamportTime ltime);
  // False if the last join cannot skip a multicast message that was sent then.
  [[nodiscard]] bool may_skip(TimePoint sent_at) const { return sent_at <= skippable_until_; }
  // A peer's clock. What the first peer has seen counts as old, unless its age shows otherwise.
  void on_peer_clock(LamportTime ltime) { first_clock_ = first_clock_.value_or(ltime); }
  // True if the next peer's clock decides which messages are old.
  [[nodiscard]] bool awaits_peer_clock() const { return !first_clock_ && !replays_; }

  [[nodiscard]] Verdict judge(MessageKey key, const Copy& copy) const;

 private:
  TimePoint started_;
  bool has_multicast_;
  Duration push_pull_delay_max_;
  bool replays_ = false;
  SeenMessages skipped_;
  LamportTime multicast_skipped_to_ = 0;
  TimePoint multicast_skipped_at_{};
  TimePoint skippable_until_{};
  std::optional<LamportTime> first_clock_;
};

}  // namespace gossipod::serf
