// The detection of a path that drops units of datagrams.
#include "swim/multicast/unit_loss.h"

#include <gtest/gtest.h>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

TEST(FrameStreak, AUnitHasOneReceiverOneTimeAndOneSizeExceptAtItsEnd) {
  FrameStreak streak;
  const auto add = [&](Duration at, std::uint32_t token, std::size_t bytes) {
    streak.add(TimePoint{at}, token, bytes);
    return streak.unit_frames();
  };
  EXPECT_EQ(add(0s, 1, 100), 1U);
  EXPECT_EQ(add(0s, 1, 100), 2U);
  EXPECT_EQ(add(0s, 1, 90), 3U);
  EXPECT_EQ(add(0s, 1, 90), 1U);
  EXPECT_EQ(add(0s, 1, 100), 1U);
  EXPECT_EQ(add(0s, 2, 100), 1U);
  EXPECT_EQ(add(1s, 2, 100), 1U);
}

class UnitLossTest : public testing::Test {
 protected:
  // Sends a unit of 40 frames and a request. Returns whether units are allowed after the ack.
  bool exchange(std::uint8_t lost_frames) {
    for (std::uint32_t frames = 1; frames <= 40; ++frames) loss.on_sent(++serial, frames);
    loss.on_sent(++serial, 1);
    lost += lost_frames;
    loss.on_ack(now, serial, lost);
    return loss.allows_units(now);
  }

  UnitLoss loss;
  TimePoint now{};
  std::uint32_t serial = UINT32_MAX - 100;
  std::uint8_t lost = 0;
};

TEST_F(UnitLossTest, PausesAfterFourLossesAndLongerAfterEachFurtherOne) {
  for (int i = 0; i < 3; ++i) EXPECT_TRUE(exchange(40));
  for (const Duration pause : {1s, 2s, 4s, 8s, 16s, 32s, 64s, 64s}) {
    EXPECT_FALSE(exchange(40));
    now += pause;
    EXPECT_FALSE(loss.allows_units(now - 1ms));
    EXPECT_TRUE(loss.allows_units(now));
  }
  EXPECT_TRUE(exchange(0));
  EXPECT_TRUE(exchange(40));
}

TEST_F(UnitLossTest, IgnoresPartialAndOccasionalLoss) {
  for (int i = 0; i < 20; ++i) EXPECT_TRUE(exchange(15));
  for (int i = 0; i < 20; ++i) EXPECT_TRUE(exchange(i % 4 == 0 ? 0 : 40));
}

}  // namespace
}  // namespace gossipod::swim
