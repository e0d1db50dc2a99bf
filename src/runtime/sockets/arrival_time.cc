#include "runtime/sockets/arrival_time.h"

#include <algorithm>
#include <chrono>

namespace gossipod::runtime {

Duration difference(const timespec& later, const timespec& earlier) {
  return std::chrono::seconds{later.tv_sec - earlier.tv_sec} +
         std::chrono::nanoseconds{later.tv_nsec - earlier.tv_nsec};
}

Duration clamped_age(Duration by_wall_clock, Duration at_most) {
  return std::clamp(by_wall_clock, Duration::zero(), std::max(at_most, Duration::zero()));
}

void ArrivalClock::read(const timespec& wall, TimePoint now, TimePoint last_turn) {
  constexpr Duration step_min = std::chrono::milliseconds{10};
  if (wall_ && std::chrono::abs(difference(wall, *wall_) - (now - read_at_)) >= step_min) {
    earliest_ = last_turn;
  }
  wall_ = wall;
  read_at_ = now;
}

TimePoint ArrivalClock::arrival(const std::optional<timespec>& stamp, TimePoint turn) const {
  if (!stamp || !wall_) return turn;
  return std::min(turn, read_at_ - clamped_age(difference(*wall_, *stamp), read_at_ - earliest_));
}

Arrival ArrivalClock::arrival_from(const Endpoint& from, const std::optional<timespec>& stamp,
                                   TimePoint turn) const {
  const TimePoint actual = arrival(stamp, std::max(turn, read_at_));
  const TimePoint at = std::min(actual, turn);
  return {.from = from, .at = at, .after_now = actual - at};
}

}  // namespace gossipod::runtime
