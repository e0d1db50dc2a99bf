// The wall clock is read in one place, to learn how long a datagram waited in the kernel, and is
// not believed: it jumps.
#include <gtest/gtest.h>

#include <chrono>
#include <utility>

#include "runtime/sockets/arrival_time.h"

namespace gossipod::runtime {
namespace {

using namespace std::chrono_literals;

TEST(ArrivalAge, IsWhatTheClockSaysWhileThatCanBe) {
  EXPECT_EQ(clamped_age(3ms, 10ms), 3ms);
  EXPECT_EQ(clamped_age(0ms, 10ms), 0ms);
}

TEST(ArrivalAge, AWallClockThatJumpsHasNoEffect) {
  EXPECT_EQ(clamped_age(1h, 10ms), 10ms);  // set forwards: it came after the last turn
  EXPECT_EQ(clamped_age(-1h, 10ms), 0ms);  // set backwards: it came before now
  EXPECT_EQ(clamped_age(-24h * 365, 0ms), 0ms);
  EXPECT_EQ(clamped_age(1h, -1ms), 0ms);
}

TEST(ArrivalClock, AnInterruptionBetweenTheTwoClocksDoesNotSkewTheReading) {
  std::chrono::seconds time{10};
  bool interrupted = false;
  const auto read_wall = [&] {
    const timespec wall{time.count(), 0};
    if (!std::exchange(interrupted, true)) time += 5s;
    return wall;
  };
  const ClockReading reading = read_together(read_wall, [&] { return TimePoint{} + time; });
  EXPECT_EQ(reading.wall.tv_sec, 15);
  EXPECT_EQ(reading.now, TimePoint{} + 15s);
}

TEST(ArrivalClock, BelievesTimestampsUntilTheWallClockIsStepped) {
  const auto at = [](Duration since_start) { return TimePoint{since_start}; };
  ArrivalClock clock{at(0s)};
  clock.read({1'001, 0}, at(1s), at(0s));
  clock.read({1'030, 0}, at(30s), at(29s));
  EXPECT_EQ(clock.arrival(timespec{1'005, 0}, at(30s)), at(5s));
  EXPECT_EQ(clock.arrival(std::nullopt, at(30s)), at(30s));
  clock.read({9'000, 0}, at(40s), at(39s));
  EXPECT_EQ(clock.arrival(timespec{1'040, 0}, at(40s)), at(39s));
  clock.read({500, 0}, at(50s), at(49s));
  EXPECT_EQ(clock.arrival(timespec{9'010, 0}, at(50s)), at(50s));
}

TEST(ArrivalClock, ReportsADatagramThatArrivedDuringAPauseInTheTurn) {
  const TimePoint turn{10s};
  ArrivalClock clock{TimePoint{}};
  clock.read({1'014, 0}, turn + 4s, turn - 1s);
  const Arrival late = clock.arrival_from({}, timespec{1'013, 0}, turn);
  EXPECT_EQ(late.at, turn);
  EXPECT_EQ(late.after_now, 3s);
  const Arrival early = clock.arrival_from({}, timespec{1'008, 0}, turn);
  EXPECT_EQ(early.at, turn - 2s);
  EXPECT_EQ(early.after_now, 0s);
}

}  // namespace
}  // namespace gossipod::runtime
