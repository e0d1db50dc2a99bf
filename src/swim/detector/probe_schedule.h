// ProbeSchedule: staggers probes so that each member is probed once per probing interval, each time
// by a different member. With independent random orders, about a third of the members go unprobed
// in an interval, which delays failure detection.
//
// The schedule needs no messages: all members derive it from the ring (ring.h) and the wall clock.
// Clock skew or differing member lists leave gaps, where one member is probed twice and another not
// at all. The gaps move, because each member still probes all others in turn.
//
// Threads: not thread-safe. This is a gossipod extension to SWIM.
#pragma once

#include <gossipod/time.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/health/observations.h"
#include "swim/members/node_view.h"

namespace gossipod::swim {

class ProbeSchedule : private NodeView {
 public:
  ProbeSchedule(Context& context, const Observations& observed, const JoinPhase& phase,
                const MemberTable& table)
      : NodeView{context, table}, observed_{observed}, phase_{phase} {}

  // `ahead` is the offset of the wall clock from the monotonic clock.
  void on_wall_clock(Duration ahead);
  // False if the node must use its own shuffled order instead.
  [[nodiscard]] bool holds() const;

  // Returns the member to probe. Call once per time slot.
  [[nodiscard]] std::optional<MemberIndex> next_target(TimePoint now);
  // True if the last target completed a round over all members.
  [[nodiscard]] bool ends_round() const { return asked_in_round_ == 0; }
  // Returns the start of this node's next time slot.
  [[nodiscard]] TimePoint next_turn(TimePoint now) const;

 private:
  // Steps per interval. All nodes on a loop share this grid; see tick_after.
  static constexpr int steps = 20;

  void refresh(TimePoint now);
  void end_round();
  [[nodiscard]] std::size_t interval_at(TimePoint now) const;
  [[nodiscard]] Duration phase() const;

  const Observations& observed_;
  const JoinPhase& phase_;
  std::optional<Duration> ahead_;  // rounded to whole steps
  std::vector<MemberIndex> ring_;  // alive and suspect members
  std::size_t rank_ = 0;           // this node's position in ring_
  std::size_t turn_ = 0;           // of the last probe
  std::optional<TimePoint> probed_at_;
  std::uint64_t seen_ = 0;  // of the table
  TimePoint refresh_at_{};  // earliest time of the next refresh
  // Membership changes can make a round skip members. Those skipped in two rounds are probed first.
  std::vector<bool> asked_;  // by table row
  std::vector<MemberIndex> left_out_;
  std::size_t asked_in_round_ = 0;
  bool second_round_ = false;
};

}  // namespace gossipod::swim
