#include "swim/multicast/lost_frames.h"

#include <gtest/gtest.h>

#include <initializer_list>

namespace gossipod::swim {
namespace {

class FrameLoss : public testing::Test {
 protected:
  // Returns what the origin learns from an ack after these frames.
  std::uint32_t after(std::initializer_list<std::uint32_t> serials, std::uint32_t token = 1) {
    for (const std::uint32_t serial : serials) receiver.on_frame(token, serial);
    return origin.add(receiver.count());
  }
  LostFrames receiver;
  LossReports origin;
};

TEST_F(FrameLoss, CountsSkippedSerialsOnce) {
  EXPECT_EQ(after({2, 3, 6}), 3U);
  EXPECT_EQ(after({6, 7}), 0U);
}

TEST_F(FrameLoss, TheCountWrapsAround) {
  for (std::uint32_t serial = 10; serial < 2'000; serial += 10) ASSERT_EQ(after({serial}), 9U);
}

TEST_F(FrameLoss, ANewTokenBeginsAnew) {
  ASSERT_EQ(after({1, 2, 3}), 0U);
  EXPECT_EQ(after({1, 3}, 2), 1U);
}

TEST_F(FrameLoss, ReorderingCountsOnlyUntilItIsRecognized) {
  EXPECT_EQ(after({2, 1, 3}), 0U);
  EXPECT_EQ(after({6}), 2U);
  EXPECT_EQ(after({4, 5}), 0U);
  EXPECT_EQ(after({10}), 0U);
  EXPECT_EQ(after({7, 8, 9}), 0U);
  EXPECT_GT(after({30}), 8U);
}

}  // namespace
}  // namespace gossipod::swim
