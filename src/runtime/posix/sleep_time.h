// The time that the machine has been suspended since boot, which std::chrono::steady_clock omits.
#pragma once

#include <gossipod/time.h>

namespace gossipod::runtime {

// Returns zero where that clock includes suspended time, as on macOS.
[[nodiscard]] Duration sleep_time();

}  // namespace gossipod::runtime
