// StallShift: how far a running timeout is postponed by event-loop stalls. The shift is the longest
// single stall, not the sum, so that repeated stalls cannot postpone the timeout forever.
#pragma once

#include <gossipod/time.h>

#include <algorithm>

namespace gossipod::swim {

class StallShift {
 public:
  StallShift() = default;
  explicit StallShift(TimePoint began) : began_{began} {}

  // Returns the additional shift for a stall that ended now. Only the part of the stall after the
  // start of the timeout counts.
  [[nodiscard]] Duration add(TimePoint now, Duration stall) {
    const Duration more = std::max(std::min(stall, now - began_) - longest_, Duration{0});
    longest_ += more;
    return more;
  }

 private:
  TimePoint began_{};
  Duration longest_{};
};

}  // namespace gossipod::swim
