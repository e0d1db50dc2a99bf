// The upper limit of timeouts that are never multiplied, and so may exceed
// limits::duration_hours_max.
#pragma once

#include <gossipod/time.h>

#include <chrono>

#include "base/option_table.h"

namespace gossipod {

// 100 years. A Duration holds 292, so adding this to the current time cannot overflow.
inline constexpr Duration long_timeout_max = std::chrono::hours{24 * 36'525};

namespace options {
constexpr Range long_timeout(Range range) {
  return {range.least, long_timeout_max.count(), range.or_zero};
}
}  // namespace options

}  // namespace gossipod
