// Computes how long a datagram waited in the socket. Round-trip times exclude that, and the age of
// a message includes it.
#pragma once

#include <gossipod/link.h>
#include <gossipod/time.h>

#include <chrono>
#include <ctime>
#include <optional>

namespace gossipod::runtime {

// Clamps an age that was measured by the wall clock, which may have been stepped in either
// direction.
[[nodiscard]] Duration clamped_age(Duration by_wall_clock, Duration at_most);

[[nodiscard]] Duration difference(const timespec& later, const timespec& earlier);

struct ClockReading {
  timespec wall{};
  TimePoint now;
};

// Reads both clocks at one instant. If the thread was interrupted between them, waiting datagrams
// would appear younger by that time, so the reading is repeated.
template <class ReadWall, class ReadNow>
[[nodiscard]] ClockReading read_together(ReadWall read_wall, ReadNow read_now) {
  constexpr Duration gap_max = std::chrono::microseconds{100};
  constexpr int attempts_max = 3;
  ClockReading reading{.now = read_now()};
  for (int attempt = 0; attempt < attempts_max; ++attempt) {
    const TimePoint before = reading.now;
    reading.wall = read_wall();
    reading.now = read_now();
    if (reading.now - before <= gap_max) break;
  }
  return reading;
}

// Converts the kernel's timestamps to a loop's time. A datagram can wait for many turns, so a
// timestamp is doubted only if the wall clock was stepped.
class ArrivalClock {
 public:
  explicit ArrivalClock(TimePoint now) : earliest_{now}, read_at_{now} {}

  // Call with the current time of both clocks, after receiving and before arrival().
  void read(const timespec& wall, TimePoint now, TimePoint last_turn);
  [[nodiscard]] TimePoint arrival(const std::optional<timespec>& stamp, TimePoint turn) const;
  // The time stands still during a turn, even if the process is paused. Without Arrival::after_now,
  // a message that arrives meanwhile would seem older than it is.
  [[nodiscard]] Arrival arrival_from(const Endpoint& from, const std::optional<timespec>& stamp,
                                     TimePoint turn) const;

 private:
  TimePoint earliest_;  // the last turn before the last step
  TimePoint read_at_;
  std::optional<timespec> wall_;
};

}  // namespace gossipod::runtime
