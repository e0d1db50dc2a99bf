// ProbeSchedule: who asks whom, and when, so that each member is asked once in each probing
// interval, by another one each time. Where everybody asks in an order of its own, one in three is
// asked by nobody, and a lost host is noticed that much later.
//
// Nothing is said for it: all find the same turns by the ring (ring.h) and the wall clock. A clock
// that is wrong, or members who know others than we do, leave gaps: somebody is asked by two, and
// another by none. It is never the same one: who asks still asks all others in turn.
//
// Threads: none. Ours: no paper and no peer has it.
#pragma once

#include <gossipod/time.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/context.h"
#include "swim/members/member_table.h"

namespace gossipod::swim {

class ProbeSchedule {
 public:
  ProbeSchedule(const Context& context, const MemberTable& table)
      : context_{context}, table_{table} {}

  // The wall clock is so far ahead of `now`.
  void on_wall_clock(Duration ahead);
  // Else everybody asks in an order of its own.
  [[nodiscard]] bool holds() const;

  // Whom we ask now. One call for each turn of ours.
  [[nodiscard]] std::optional<MemberIndex> next_target(TimePoint now);
  // That was the last one of a round, in which all are asked.
  [[nodiscard]] bool ends_round() const { return asked_in_round_ == 0; }
  // Our next turn.
  [[nodiscard]] TimePoint next_turn(TimePoint now) const;

 private:
  // Of an interval: a grid that all nodes of a loop have in common, see tick_after.
  static constexpr int steps = 20;

  void refresh(TimePoint now);
  void end_round();
  [[nodiscard]] bool is_target(MemberIndex member) const;
  [[nodiscard]] std::size_t interval_at(TimePoint now) const;
  [[nodiscard]] Duration phase() const;

  const Context& context_;
  const MemberTable& table_;
  std::optional<Duration> ahead_;  // whole steps
  std::vector<MemberIndex> ring_;  // all who are not gone
  std::size_t rank_ = 0;           // ours in it
  std::size_t turn_ = 0;           // of the last probe
  std::uint64_t seen_ = 0;         // of the table
  TimePoint look_at_{};            // not before
  // While members come and go a round may leave some out: whom we did not ask in two of them is
  // asked first.
  std::vector<bool> asked_;  // by place in the table
  std::vector<MemberIndex> left_out_;
  std::size_t asked_in_round_ = 0;
  bool second_round_ = false;
};

}  // namespace gossipod::swim
