// StallShift: how far a running timeout is moved because this process did not run. It is moved by
// the longest single stall, not by their sum, so that repeated stalls cannot postpone it forever.
#pragma once

#include <gossipod/time.h>

#include <algorithm>

namespace gossipod::swim {

class StallShift {
 public:
  // The additional shift that this stall causes.
  [[nodiscard]] Duration add(Duration stall) {
    const Duration more = std::max(stall - longest_, Duration{0});
    longest_ += more;
    return more;
  }

 private:
  Duration longest_{};
};

}  // namespace gossipod::swim
