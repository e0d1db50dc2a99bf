// Dissemination latency of single metadata changes, failures, leaves and user broadcasts. Each test
// compares it with a baseline that has Config::eager_gossip off.
#include "scenario/dissemination_fixture.h"

namespace gossipod::sim::test {
namespace {

using Kind = Workload::Kind;
using Eager = Workload::Eager;

TEST_F(DisseminationTest, ChangesAmong2) { expect_never_late({.members = 2, .times = 10'000}); }
TEST_F(DisseminationTest, ChangesAmong3) { expect_never_late({.members = 3, .times = 10'000}); }
TEST_F(DisseminationTest, ChangesAmong5) { expect_never_late({.members = 5, .times = 10'000}); }
TEST_F(DisseminationTest, ChangesAmong8) { expect_never_late({.members = 8, .times = 40'000}); }
TEST_F(DisseminationTest, ChangesAmong12) { expect_never_late({.members = 12, .times = 10'000}); }
TEST_F(DisseminationTest, ChangesAmong16) { expect_never_late({.members = 16, .times = 10'000}); }
TEST_F(DisseminationTest, ChangesAmong30) { expect_never_late({.members = 30, .times = 10'000}); }
TEST_F(DisseminationTest, ChangesAmong50) { expect_never_late({.members = 50, .times = 20'000}); }
TEST_F(DisseminationTest, ChangesAmong99) { expect_never_late({.members = 99, .times = 10'000}); }

TEST_F(DisseminationTest, ChangesWithLocalProfile) {
  const Workload workload{.network = NetworkType::local, .times = 10'000};
  EXPECT_EQ(measure(workload).late, 0u);
  EXPECT_GT(measure_baseline(workload).late, 0u);  // nearly half of them
}

TEST_F(DisseminationTest, ChangesWithWanProfile) {
  // With a probing interval of 5 s, digests are compared only every 5 s.
  const Workload workload{.members = 50, .network = NetworkType::wan, .times = 1'600};
  const Spread spread = measure(workload);
  EXPECT_LE(spread.latest, std::chrono::seconds{10});
  expect_faster_than_baseline(workload, spread);
}

TEST_F(DisseminationTest, QuarterLossAmong5) {
  expect_rarely_late({.members = 5, .lost_per_thousand = 250, .times = 10'000});
}
TEST_F(DisseminationTest, QuarterLossAmong8) {
  expect_rarely_late({.members = 8, .lost_per_thousand = 250, .times = 10'000});
}
TEST_F(DisseminationTest, QuarterLossAmong50) {
  expect_rarely_late({.members = 50, .lost_per_thousand = 250, .times = 10'000});
}

TEST_F(DisseminationTest, DeathsAmong8) {
  expect_never_late({.kind = Kind::death, .times = 1'000});
}
TEST_F(DisseminationTest, DeathsAmong50) {
  expect_never_late({.kind = Kind::death, .members = 50, .times = 1'000});
}
TEST_F(DisseminationTest, LeavesAmong8) {
  expect_never_late({.kind = Kind::leave, .times = 1'000});
}
TEST_F(DisseminationTest, LeavesAmong50) {
  expect_never_late({.kind = Kind::leave, .members = 50, .times = 1'000});
}
TEST_F(DisseminationTest, LeavesWithLocalProfile) {
  expect_never_late({.kind = Kind::leave, .network = NetworkType::local, .times = 1'000});
}

TEST_F(DisseminationTest, MixedClusterAmong8) {
  expect_rarely_late({.members = 8, .eager = Eager::half, .times = 10'000});
}
TEST_F(DisseminationTest, MixedClusterAmong50) {
  expect_rarely_late({.members = 50, .eager = Eager::half, .times = 5'000});
}

TEST_F(DisseminationTest, BroadcastsTo8) {
  expect_never_late({.kind = Kind::broadcast, .times = 10'000});
}
TEST_F(DisseminationTest, BroadcastsTo50) {
  expect_never_late({.kind = Kind::broadcast, .members = 50, .times = 10'000});
}
// Both kinds of member deduplicate by the broadcast marker. Periodic gossip may miss a member.
TEST_F(DisseminationTest, BroadcastsInAMixedCluster) {
  const Spread spread = measure({.kind = Kind::broadcast, .eager = Eager::half, .times = 10'000});
  EXPECT_EQ(spread.repeated, 0u);
  EXPECT_LE(spread.late, 1 + spread.times / 100);
}
TEST_F(DisseminationTest, BroadcastsWithQuarterLoss) {
  const Workload workload{
      .kind = Kind::broadcast, .members = 50, .lost_per_thousand = 250, .times = 2'000};
  const Spread spread = measure(workload);
  EXPECT_EQ(spread.very_late, 0u);
  EXPECT_EQ(spread.repeated, 0u);
  expect_faster_than_baseline(workload, spread);
}

}  // namespace
}  // namespace gossipod::sim::test
