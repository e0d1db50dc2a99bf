// Assertions on dissemination latency. GOSSIPOD_SEEDS=200 runs each case as often as it asks for;
// fewer seeds scale that down.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>

#include "scenario/news.h"
#include "scenario/seeds.h"

namespace gossipod::sim::test {

inline constexpr std::uint64_t seeds_for_all = 200;

class NewsTest : public testing::Test {
 protected:
  static void SetUpTestSuite() { std::printf("%s\n", columns().c_str()); }

  static Reach measure(News news) {
    const std::size_t part = news.times * std::min(seeds(), seeds_for_all) / seeds_for_all;
    news.times = std::max(part, 1000 / news.members);
    const Reach reach = reach_of(news);
    std::printf("%s\n", line_of(news, reach).c_str());
    return reach;
  }

  // The old rules need fewer runs to show what they are like.
  static Reach measure_old_rules(News news) {
    news.eager = News::Eager::none;
    news.times /= 4;
    return measure(news);
  }

  // The median latency is less than half of that with the old rules.
  static void expect_faster_than_old_rules(const News& news, const Reach& reach) {
    const Reach baseline = measure_old_rules(news);
    EXPECT_LT(2 * reach.half, baseline.half);
    EXPECT_EQ(baseline.repeated, 0u);
  }

  // Nobody is told later than after 2 s.
  static void never_late(const News& news) {
    const Reach reach = measure(news);
    EXPECT_EQ(reach.late, 0u);
    EXPECT_EQ(reach.repeated, 0u);
    expect_faster_than_old_rules(news, reach);
  }

  // One in a thousand comes later than 2 s, and one in a shorter run; none later than 5 s.
  static void hardly_late(const News& news) {
    const Reach reach = measure(news);
    EXPECT_LE(reach.late, 1 + reach.times / 1000);
    EXPECT_EQ(reach.very_late, 0u);
    EXPECT_EQ(reach.repeated, 0u);
    expect_faster_than_old_rules(news, reach);
  }
};

}  // namespace gossipod::sim::test
