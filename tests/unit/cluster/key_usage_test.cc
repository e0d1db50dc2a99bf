// When a node warns that its key must be rotated.
#include "cluster/key_usage.h"

#include <gtest/gtest.h>

namespace gossipod::cluster {
namespace {

using namespace std::chrono_literals;

Stats gauges(std::uint64_t encryptions, std::uint64_t alive) {
  Stats stats;
  stats.primary_key_seals = encryptions;
  stats.members_alive = alive;
  stats.members_suspect = 1;
  stats.members_dead = 100;
  return stats;
}

TEST(KeyUsage, WarnsWhenTheLiveMembersHaveUsedHalfOfTheLimit) {
  KeyUsage usage;
  EXPECT_FALSE(usage.poll_warning(TimePoint{}, gauges((1 << 27) - 1, 7)));
  EXPECT_EQ(usage.poll_warning(TimePoint{}, gauges(1 << 27, 7)), 1U << 30);
}

TEST(KeyUsage, RepeatsHourlyUntilTheKeyIsRotated) {
  KeyUsage usage;
  const TimePoint start{};
  EXPECT_TRUE(usage.poll_warning(start, gauges(1 << 27, 7)));
  EXPECT_FALSE(usage.poll_warning(start + 1min, gauges(1 << 27, 6)));
  EXPECT_FALSE(usage.poll_warning(start + 59min, gauges(1 << 27, 7)));
  EXPECT_TRUE(usage.poll_warning(start + 60min, gauges(1 << 27, 7)));
  EXPECT_FALSE(usage.poll_warning(start + 61min, gauges(5, 7)));
  EXPECT_TRUE(usage.poll_warning(start + 62min, gauges(1 << 27, 7)));
}

}  // namespace
}  // namespace gossipod::cluster
