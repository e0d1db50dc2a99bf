// Whom a machine calls that it lost; when, and until when.
#include "swim/members/reconnect.h"

#include <gtest/gtest.h>

#include <set>

#include "unit/swim/called.h"
#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

TEST(ReconnectTest, WhoDiedWithoutAWordIsCalledForAsLongAsConfigured) {
  Config config = waiting();
  config.reconnect_timeout = 20min;
  MachineBench bench{config};
  know(bench, 3);
  bench.hear_dead("b", 1, "c");
  const std::vector<int> first = called(bench, 31s);  // at a random time of the first interval
  EXPECT_EQ(std::set(first.begin(), first.end()), std::set{2});
  EXPECT_EQ(bench.belief("b"), "dead/1");
  const std::vector<int> later = called(bench, 19min);
  EXPECT_NEAR(static_cast<double>(later.size()), 38, 2);  // every 30 s, more or less
  EXPECT_EQ(std::set(later.begin(), later.end()), std::set{2});
  EXPECT_EQ(bench.belief("b"), "none");  // long forgotten otherwise
  called(bench, 29s);
  EXPECT_EQ(called(bench, 5min), std::vector<int>{});
}

TEST(ReconnectTest, WhoIsBackOrSaidGoodbyeOrWasRemovedIsNot) {
  MachineBench bench{waiting()};
  know(bench, 4);
  bench.hear_dead("b", 1, "c");
  bench.hear_alive("b", 2, 2);
  bench.hear_dead("c", 1, "c");
  bench.node.remove(bench.now, 0, "d");
  bench.hear_dead("e", 1, "b");
  bench.story();
  bench.node.remove(bench.now, 0, "e");
  EXPECT_EQ(bench.story(), "");
  EXPECT_EQ(bench.belief("e"), "left/1");
  EXPECT_EQ(called(bench, 5min), std::vector<int>{});
}

TEST(ReconnectTest, ButNotWhereItIsOffNorWhenWeLeft) {
  Config off = waiting();
  off.reconnect_interval = Duration{0};
  MachineBench never_again{off};
  know(never_again, 3);
  never_again.hear_dead("b", 1, "c");
  EXPECT_EQ(called(never_again, 5min), std::vector<int>{});

  MachineBench gone{waiting()};
  know(gone, 3);
  gone.hear_dead("b", 1, "c");
  gone.node.leave(gone.now, 0);
  EXPECT_EQ(called(gone, 5min), std::vector<int>{});
}

TEST(ReconnectTest, WhoWasNeverCalledGoesFirst) {
  MachineBench bench{waiting()};
  know(bench, 5);
  for (const char* who : {"b", "c", "d"}) bench.hear_dead(who, 1, "f");
  const std::vector<int> order = called(bench, 10min);
  ASSERT_GT(order.size(), 15u);
  EXPECT_EQ(std::vector(order.begin(), order.begin() + 3), (std::vector{2, 3, 4}));
  EXPECT_EQ(std::set(order.begin() + 3, order.end()), (std::set{2, 3, 4}));
}

TEST(ReconnectTest, TheLostAreBounded) {
  const Config config = waiting();
  const auto pool = std::make_shared<IdentityPool>(7);
  Counters counters;
  const NodeContext given{.seed = 1, .local = endpoint_of(1), .pool = pool, .counters = &counters};
  Context context{config, given};
  Reconnect reconnect{context};
  const TimePoint now{1h};
  const auto who = [&](std::size_t i) {
    return pool->intern(
        {.name = "m" + std::to_string(i), .address = {}, .metadata = {}, .versions = {}});
  };
  for (std::size_t i = 0; i < 2 * limits::lost_members_max; ++i) {
    reconnect.on_lost(now, who(i), Incarnation{1});
    EXPECT_EQ(reconnect.lost(), std::min(i + 1, limits::lost_members_max));
  }
  reconnect.on_lost(now, who(2 * limits::lost_members_max - 1),
                    Incarnation{1});  // in its own place
  EXPECT_EQ(reconnect.lost(), limits::lost_members_max);
  EXPECT_EQ(counters[Counter::lost_forgotten], limits::lost_members_max);
}

}  // namespace
}  // namespace gossipod::swim::test
