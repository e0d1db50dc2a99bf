// Computes how long a datagram waited in the socket. Round-trip times exclude that, and the age of
// a message includes it.
#pragma once

#include <gossipod/time.h>

#include <ctime>
#include <optional>

namespace gossipod::runtime {

// Clamps an age that was measured by the wall clock, which may have been stepped in either
// direction.
[[nodiscard]] Duration clamped_age(Duration by_wall_clock, Duration at_most);

[[nodiscard]] Duration difference(const timespec& later, const timespec& earlier);

// Converts the kernel's timestamps to a loop's time. A datagram can wait for many turns, so a
// timestamp is doubted only if the wall clock was stepped.
class ArrivalClock {
 public:
  explicit ArrivalClock(TimePoint now) : earliest_{now}, read_at_{now} {}

  // Call with the current time of both clocks, after receiving and before arrival().
  void read(const timespec& wall, TimePoint now, TimePoint last_turn);
  [[nodiscard]] TimePoint arrival(const std::optional<timespec>& stamp, TimePoint turn) const;

 private:
  TimePoint earliest_;  // the last turn before the last step
  TimePoint read_at_;
  std::optional<timespec> wall_;
};

}  // namespace gossipod::runtime
