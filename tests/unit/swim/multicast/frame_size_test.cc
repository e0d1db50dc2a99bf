// FrameSize: the search for a size that the path carries.
#include "swim/multicast/frame_size.h"

#include <gtest/gtest.h>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

TEST(FrameSize, StepsDownAfterFourFailuresInARowAndRetriesLater) {
  FrameSize size;
  for (int i = 0; i < 3; ++i) EXPECT_FALSE(size.on_failure({}, 1400));
  size.on_progress();
  for (int i = 0; i < 3; ++i) EXPECT_FALSE(size.on_failure({}, 1400));
  EXPECT_TRUE(size.on_failure({}, 1400));
  EXPECT_EQ(size.reduction(TimePoint{9s}, 1, 1400), 1400U - 1232);
  EXPECT_EQ(size.reduction(TimePoint{10s}, 1, 1400), 0U);
}

TEST(FrameSize, SkipsStepsOnASlowPathUntilALongFrameArrives) {
  FrameSize size;
  const TimePoint now{1s};
  size.on_failure({}, 1400);
  EXPECT_TRUE(size.on_failure(now, 1400));
  EXPECT_EQ(size.reduction(now, 64, 1400), 0U);
  size.on_sent(now, 64, 1300);
  size.on_arrival(63);
  EXPECT_EQ(size.reduction(now, 65, 1400), 1400U - 512);
  size.on_arrival(64);
  EXPECT_EQ(size.reduction(now, 65, 1400), 100U);
}

}  // namespace
}  // namespace gossipod::swim
