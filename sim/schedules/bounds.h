// Bounds: the time limits that the checks apply to one schedule.
#pragma once

#include "schedule.h"

namespace gossipod::sim::schedules {

struct Bounds {
  explicit Bounds(const Schedule& schedule);

  // Every live member declares a crashed one dead within this time.
  [[nodiscard]] Duration detection(bool flapped) const;
  // The time in which a member that suffers the schedule's stalls gets to run for `span`.
  [[nodiscard]] Duration with_stalls(Duration span) const;

  Duration interval{};  // T
  Duration ack_timeout{};
  Duration suspicion_min{};
  Duration suspicion_max{};
  Duration probing_max{};  // 5 * N * H * T
  Duration isolation{};    // 5 * T
  // A member that is unresponsive for less than this must not be declared dead.
  Duration tolerated{};
  // No outage or pause up to this length removes a member, on any kind of network.
  Duration tolerated_outage{};
  Duration round_trip{};  // the longest that the schedule's faults cause
  Duration slowness{};    // the part of it that is due to slow members
  Duration pause{};
  // Bonds are repaired within this time after the crash is detected.
  Duration bond_repair = std::chrono::minutes{2};
  Duration stall{};
  Duration stall_period{};
};

}  // namespace gossipod::sim::schedules
