// The window for one member, on paths whose delay and loss are given.
#include "swim/multicast/path_window.h"

#include <gtest/gtest.h>

#include "base/rng.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

class PathWindowTest : public testing::Test {
 protected:
  // A full window leaves, and one ack answers it. Returns the size of that window.
  std::uint32_t exchange(Duration round_trip, bool with_loss) {
    const std::uint32_t frames = std::min(window.frames(), 48U);
    for (std::uint32_t i = 0; i < frames; ++i) window.on_sent(now, 1'400);
    const TimePoint sent_at = std::exchange(now, now + round_trip);
    if (with_loss) ++lost;
    window.on_ack(now, {sent_at, round_trip, frames, frames, lost});
    return frames;
  }

  PathWindow window;
  TimePoint now{};
  std::uint8_t lost = 0;
};

TEST_F(PathWindowTest, AQueueThatWasFullFromTheStartIsFound) {
  for (int i = 0; i < 2; ++i) exchange(80ms, false);  // shows that frames of this size pass
  const auto step = [&] {
    constexpr std::uint32_t queue_frames = 16;
    return exchange(std::min(window.frames(), queue_frames) * 5ms, window.frames() > queue_frames);
  };
  for (int i = 0; i < 100; ++i) step();
  const std::uint8_t lost_before = lost;
  for (int i = 0; i < 100; ++i) step();
  EXPECT_LT(lost - lost_before, 25);
}

TEST_F(PathWindowTest, RandomLossWithJitterLeavesItOpen) {
  for (int i = 0; i < 2; ++i) exchange(40ms, false);
  Rng rng{1};
  std::uint32_t frames = 0;
  for (int i = 0; i < 1'000; ++i) {
    frames += exchange(10ms + rng.below(Duration{30ms}) + rng.below(Duration{30ms}), true);
  }
  EXPECT_GT(frames, 35'000U);
}

}  // namespace
}  // namespace gossipod::swim
