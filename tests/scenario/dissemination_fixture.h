// Assertions on dissemination latency. GOSSIPOD_SEEDS=200 runs each case its full number of times;
// fewer seeds scale that down.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>

#include "scenario/dissemination.h"
#include "scenario/seeds.h"

namespace gossipod::sim::test {

inline constexpr std::uint64_t seeds_for_all = 200;

class DisseminationTest : public testing::Test {
 protected:
  static void SetUpTestSuite() { std::printf("%s\n", columns().c_str()); }

  static Spread measure(Workload workload) {
    const std::size_t part = workload.times * std::min(seeds(), seeds_for_all) / seeds_for_all;
    workload.times = std::max(part, 1000 / workload.members);
    const Spread spread = measure_spread(workload);
    std::printf("%s\n", line_of(workload, spread).c_str());
    return spread;
  }

  // The baseline, periodic gossip, needs fewer runs.
  static Spread measure_baseline(Workload workload) {
    workload.eager = Workload::Eager::none;
    workload.times /= 4;
    return measure(workload);
  }

  // The median latency is less than half of the baseline's.
  static void expect_faster_than_baseline(const Workload& workload, const Spread& spread) {
    const Spread baseline = measure_baseline(workload);
    EXPECT_LT(2 * spread.median, baseline.median);
    EXPECT_EQ(baseline.repeated, 0u);
  }

  // Every update reaches every member within 2 s.
  static void expect_never_late(const Workload& workload) {
    const Spread spread = measure(workload);
    EXPECT_EQ(spread.late, 0u);
    EXPECT_EQ(spread.repeated, 0u);
    expect_faster_than_baseline(workload, spread);
  }

  // At most one update, plus one per thousand, takes more than 2 s. None takes more than 5 s.
  static void expect_rarely_late(const Workload& workload) {
    const Spread spread = measure(workload);
    EXPECT_LE(spread.late, 1 + spread.times / 1000);
    EXPECT_EQ(spread.very_late, 0u);
    EXPECT_EQ(spread.repeated, 0u);
    expect_faster_than_baseline(workload, spread);
  }
};

}  // namespace gossipod::sim::test
