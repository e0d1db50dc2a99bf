// When seed addresses are retried, and when their sources are queried.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "unit/swim/called.h"
#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

std::vector<Endpoint> at(std::initializer_list<int> lasts) {
  std::vector<Endpoint> all;
  for (const int last : lasts) all.push_back(endpoint_of(static_cast<std::uint8_t>(last)));
  return all;
}

void join(MachineBench& bench, std::initializer_list<int> seeds) {
  for (const Endpoint& seed : at(seeds)) bench.node.join(bench.now, 0, {seed, {}});
}

// Counts the source queries during `span`, answering each with the same list.
int asked(MachineBench& bench, Duration span, std::initializer_list<int> said) {
  int times = 0;
  for (const TimePoint end = bench.now + span; bench.now < end;) {
    called(bench, 100ms);
    if (!bench.node.poll_seeds()) continue;
    ++times;
    bench.node.on_seeds(bench.now, at(said));
  }
  return times;
}

TEST(SeedsTest, AreAllRetriedWhileAlone) {
  Config config = waiting();
  config.join_retry = 1s;
  MachineBench bench{config};
  join(bench, {20, 21, 22, 21});
  called(bench, 100ms);
  const std::vector<int> order = called(bench, 30s);
  for (const int seed : {20, 21, 22}) {
    EXPECT_NEAR(static_cast<double>(std::ranges::count(order, seed)), 30, 3);
  }
}

TEST(SeedsTest, AreRetriedQuicklyByDefault) {
  MachineBench bench{waiting()};
  join(bench, {20, 21, 22});
  called(bench, 5min);
  for (int i = 0; i < 20; ++i) {
    const std::vector<int> order = called(bench, 6s);
    EXPECT_EQ(std::set(order.begin(), order.end()), (std::set{20, 21, 22}));
  }
}

TEST(SeedsTest, ThoseWithoutAMemberAreRetriedAfterJoining) {
  MachineBench bench{waiting()};
  join(bench, {20, 2});
  called(bench, 100ms);
  know(bench, 2);
  std::vector<int> order = called(bench, 1min);  // something has just changed
  EXPECT_NEAR(static_cast<double>(order.size()), 10, 2);
  EXPECT_EQ(std::set(order.begin(), order.end()), std::set{20});
  order = called(bench, 10min);
  EXPECT_NEAR(static_cast<double>(order.size()), 20, 2);
  EXPECT_EQ(std::set(order.begin(), order.end()), std::set{20});
}

TEST(SeedsTest, AreNotRetriedWhenDisabledOrAfterLeave) {
  Config config = waiting();
  config.reconnect_interval = Duration{0};
  MachineBench never_again{config};
  join(never_again, {20});
  called(never_again, 100ms);
  EXPECT_EQ(called(never_again, 10min), std::vector<int>{});

  MachineBench gone{waiting()};
  join(gone, {20});
  gone.node.on_seeds(gone.now, at({20, 21}));
  called(gone, 10s);
  gone.node.leave(gone.now, 0);
  EXPECT_EQ(called(gone, 10min), std::vector<int>{});
  EXPECT_EQ(asked(gone, 10min, {22}), 0);
  EXPECT_EQ(called(gone, 10min), std::vector<int>{});
}

TEST(SeedsTest, NewOnesAreTriedAtOnceAndRemovedOnesNever) {
  MachineBench bench{waiting()};
  know(bench, 2);
  bench.node.on_seeds(bench.now, at({2, 20}));
  EXPECT_EQ(called(bench, 100ms), std::vector{20});
  called(bench, 10min);
  bench.node.on_seeds(bench.now, at({2, 21}));
  EXPECT_EQ(called(bench, 100ms), std::vector{21});
  const std::vector<int> order = called(bench, 10min);
  EXPECT_EQ(std::set(order.begin(), order.end()), std::set{21});
}

TEST(SeedsTest, AreTriedInBatches) {
  MachineBench bench{waiting()};
  std::vector<Endpoint> many;
  for (std::uint8_t i = 100; i < 200; ++i) many.push_back(endpoint_of(i));
  bench.node.on_seeds(bench.now, many);
  const std::size_t first = called(bench, 100ms).size();
  EXPECT_LE(first, 8u);
  const std::vector<int> rest = called(bench, 4s);
  EXPECT_GE(std::set(rest.begin(), rest.end()).size() + first, limits::seeds_tried_max);
}

// The steady-state budget is 0.05 packets per second for DNS queries and responses, even in the
// first ten minutes.
TEST(SeedsTest, SourceQueriesBackOff) {
  MachineBench bench{waiting()};
  know(bench, 3);
  bench.node.on_seeds(bench.now, at({1, 2, 3, 4}));
  const int first = asked(bench, 1min, {1, 2, 3, 4});
  EXPECT_GE(first, 9);  // never more than 7 s between two
  EXPECT_LE(first + asked(bench, 9min, {1, 2, 3, 4}), 15);
  EXPECT_LE(asked(bench, 1h, {1, 2, 3, 4}), 14);
  EXPECT_GE(asked(bench, 1h, {1, 2, 3, 4}), 10);
  // Queries speed up again when a member is lost or the node is alone.
  bench.hear_dead("b", 1, "c");
  EXPECT_GE(asked(bench, 1min, {1, 3, 4}), 9);
  bench.hear_dead("c", 1, "c");
  bench.hear_dead("d", 1, "d");
  asked(bench, 10min, {1});
  EXPECT_GE(asked(bench, 10min, {1}), 110);
}

TEST(SeedsTest, LargeClustersShareSourceQueries) {
  MachineBench bench{waiting()};
  for (std::uint8_t i = 2; i < 102; ++i) bench.hear_alive("n" + std::to_string(i), i, 1);
  bench.node.on_seeds(bench.now, at({1, 2}));
  EXPECT_LE(asked(bench, 2min, {1, 2}), 3);
  EXPECT_LE(asked(bench, 10h, {1, 2}), 14);
  EXPECT_GE(asked(bench, 10h, {1, 2}), 8);
}

}  // namespace
}  // namespace gossipod::swim::test
