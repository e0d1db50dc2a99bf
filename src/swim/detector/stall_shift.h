// StallShift: how far a running timeout is moved because this process did not run. It is moved by
// the longest single stall, not by their sum, so that repeated stalls cannot postpone it forever.
#pragma once

#include <gossipod/time.h>

#include <algorithm>

namespace gossipod::swim {

class StallShift {
 public:
  StallShift() = default;
  explicit StallShift(TimePoint began) : began_{began} {}

  // The additional shift that a stall causes which lasted until now. Only its part after the
  // timeout began counts.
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
