#include "runtime/sockets/arrival_time.h"

#include <algorithm>
#include <chrono>

namespace gossipod::runtime {

Duration difference(const timespec& later, const timespec& earlier) {
  return std::chrono::seconds{later.tv_sec - earlier.tv_sec} +
         std::chrono::nanoseconds{later.tv_nsec - earlier.tv_nsec};
}

Duration clamped_age(Duration by_wall_clock, Duration since_last_turn) {
  return std::clamp(by_wall_clock, Duration::zero(), std::max(since_last_turn, Duration::zero()));
}

}  // namespace gossipod::runtime
