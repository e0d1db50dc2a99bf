// Everybody hears of everything, soon: of changes, deaths, goodbyes and users' messages, one at a
// time. Each test measures it with the old rules as well (Config::eager_gossip off), and
// compares the two.
#include "scenario/news_fixture.h"

namespace gossipod::sim::test {
namespace {

using Kind = News::Kind;
using Eager = News::Eager;

TEST_F(NewsTest, ChangesAmong2) { never_late({.members = 2, .times = 10'000}); }
TEST_F(NewsTest, ChangesAmong3) { never_late({.members = 3, .times = 10'000}); }
TEST_F(NewsTest, ChangesAmong5) { never_late({.members = 5, .times = 10'000}); }
TEST_F(NewsTest, ChangesAmong8) { never_late({.members = 8, .times = 40'000}); }
TEST_F(NewsTest, ChangesAmong12) { never_late({.members = 12, .times = 10'000}); }
TEST_F(NewsTest, ChangesAmong16) { never_late({.members = 16, .times = 10'000}); }
TEST_F(NewsTest, ChangesAmong30) { never_late({.members = 30, .times = 10'000}); }
TEST_F(NewsTest, ChangesAmong50) { never_late({.members = 50, .times = 20'000}); }
TEST_F(NewsTest, ChangesAmong99) { never_late({.members = 99, .times = 10'000}); }

TEST_F(NewsTest, ChangesOnOneMachine) {
  const News news{.network = NetworkType::local, .times = 10'000};
  EXPECT_EQ(measure(news).late, 0u);
  EXPECT_GT(measure_old_rules(news).late, 0u);  // nearly half of them
}

TEST_F(NewsTest, ChangesOnTheInternet) {
  // Five seconds between two probes are five seconds between two comparisons.
  const News news{.members = 50, .network = NetworkType::wan, .times = 1'600};
  const Reach reach = measure(news);
  EXPECT_LE(reach.latest, std::chrono::seconds{10});
  expect_faster_than_old_rules(news, reach);
}

TEST_F(NewsTest, AQuarterIsLostAmong5) {
  hardly_late({.members = 5, .lost_per_thousand = 250, .times = 10'000});
}
TEST_F(NewsTest, AQuarterIsLostAmong8) {
  hardly_late({.members = 8, .lost_per_thousand = 250, .times = 10'000});
}
TEST_F(NewsTest, AQuarterIsLostAmong50) {
  hardly_late({.members = 50, .lost_per_thousand = 250, .times = 10'000});
}

TEST_F(NewsTest, DeathsAmong8) { never_late({.kind = Kind::death, .times = 1'000}); }
TEST_F(NewsTest, DeathsAmong50) {
  never_late({.kind = Kind::death, .members = 50, .times = 1'000});
}
TEST_F(NewsTest, GoodbyesAmong8) { never_late({.kind = Kind::goodbye, .times = 1'000}); }
TEST_F(NewsTest, GoodbyesAmong50) {
  never_late({.kind = Kind::goodbye, .members = 50, .times = 1'000});
}
TEST_F(NewsTest, GoodbyesOnOneMachine) {
  never_late({.kind = Kind::goodbye, .network = NetworkType::local, .times = 1'000});
}

TEST_F(NewsTest, HalfFollowTheOldRulesAmong8) {
  hardly_late({.members = 8, .eager = Eager::half, .times = 10'000});
}
TEST_F(NewsTest, HalfFollowTheOldRulesAmong50) {
  hardly_late({.members = 50, .eager = Eager::half, .times = 5'000});
}

TEST_F(NewsTest, BroadcastsTo8) { never_late({.kind = Kind::broadcast, .times = 10'000}); }
TEST_F(NewsTest, BroadcastsTo50) {
  never_late({.kind = Kind::broadcast, .members = 50, .times = 10'000});
}
// Both kinds know a message by its mark, whoever passed it on. The old rules may miss somebody.
TEST_F(NewsTest, BroadcastsWhileHalfFollowTheOldRules) {
  const Reach reach = measure({.kind = Kind::broadcast, .eager = Eager::half, .times = 10'000});
  EXPECT_EQ(reach.repeated, 0u);
  EXPECT_LE(reach.late, 1 + reach.times / 100);
}
TEST_F(NewsTest, BroadcastsWhileAQuarterIsLost) {
  const News news{.kind = Kind::broadcast, .members = 50, .lost_per_thousand = 250, .times = 2'000};
  const Reach reach = measure(news);
  EXPECT_EQ(reach.very_late, 0u);
  EXPECT_EQ(reach.repeated, 0u);
  expect_faster_than_old_rules(news, reach);
}

}  // namespace
}  // namespace gossipod::sim::test
