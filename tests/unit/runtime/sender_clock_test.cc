// The delay of a frame, from the timestamps of another clock.
#include "runtime/framed/sender_clock.h"

#include <gtest/gtest.h>

namespace gossipod::runtime {
namespace {

using namespace std::chrono_literals;

// The sender's clock wraps around after two seconds.
std::uint64_t stamp(Duration time) { return microseconds_of(TimePoint{time}) - 2'000'000U; }

double delay_seconds(SenderClock& clock, Duration sent, Duration received) {
  return std::chrono::duration<double>(clock.delay_of(TimePoint{received}, stamp(sent))).count();
}

TEST(SenderClock, MeasuresEachFrameAgainstTheFastest) {
  SenderClock clock;
  EXPECT_EQ(delay_seconds(clock, 0s, 300ms), 0);
  EXPECT_EQ(delay_seconds(clock, 1s, 1100ms), 0);
  const double delay = delay_seconds(clock, 3s, 8100ms);
  EXPECT_LE(delay, 5);
  EXPECT_GT(delay, 4.99);
}

TEST(SenderClock, ASlowerClockCausesNoDelay) {
  SenderClock clock;
  for (Duration now = 0s; now < 100h; now += 10min) {
    ASSERT_EQ(delay_seconds(clock, now - now / 10'000, now), 0);
  }
}

TEST(SenderClock, AReplyCorrectsAClockThatStoodStillButNotASlowPath) {
  SenderClock clock;
  EXPECT_EQ(delay_seconds(clock, 0s, 1ms), 0);
  clock.on_reply(microseconds_of(TimePoint{10s}), stamp(12s));
  EXPECT_GT(delay_seconds(clock, 12s, 14s), 1.9);
  clock.on_reply(microseconds_of(TimePoint{30s}), stamp(20s));
  EXPECT_EQ(delay_seconds(clock, 20s, 30s), 0);
}

}  // namespace
}  // namespace gossipod::runtime
