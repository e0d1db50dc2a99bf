// Network coordinates. wire_test.cc compares the individual steps with a trace recorded from Serf.
#include <gtest/gtest.h>

#include <cmath>
#include <functional>
#include "lone_machine.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

using SerfCoordinates = VirtualFleet;

TEST_F(SerfCoordinates, DistanceAddsHeightsAndAdjustments) {
  Coordinate a{.vec = {3}, .height = 0.5};
  const Coordinate b{.vec = {0, 4}, .height = 1.5};
  EXPECT_EQ(distance(a, b), 7s);
  a.adjustment = 1;
  EXPECT_EQ(distance(b, a), 8s);
  a.adjustment = -9;
  EXPECT_EQ(distance(a, b), 7s);
}

TEST_F(SerfCoordinates, InvalidSamplesAreIgnored) {
  Rng rng{1};
  Vivaldi vivaldi{rng};
  for (const double bad : {std::nan(""), HUGE_VAL, 1e300}) {
    for (const Coordinate& other :
         {Coordinate{.vec = {bad}}, {.error = bad}, {.adjustment = bad}, {.height = bad}}) {
      EXPECT_FALSE(vivaldi.update("a", other, 1ms));
    }
  }
  EXPECT_FALSE(vivaldi.update("a", {}, -1ms) || vivaldi.update("a", {}, 11s) || vivaldi.of("a"));
  EXPECT_EQ(vivaldi.own(), Coordinate{});
  EXPECT_FALSE(decode_coordinate(as_bytes(encode(AckPayload{std::vector{1.0, 2.0}}))));
  EXPECT_FALSE(decode_coordinate(as_bytes("\2" + encode_coordinate({}).substr(1))));
  Vivaldi poisoned{rng, {.vec = {std::nan("")}}};
  EXPECT_TRUE(poisoned.update("a", {}, 1ms));
  EXPECT_EQ(poisoned.resets(), 1U);
  EXPECT_EQ(poisoned.own(), Coordinate{});
}

TEST_F(SerfCoordinates, OneOutlierIsFilteredOut) {
  const auto after = [](Duration third, bool forgotten) {
    Rng rng{1};
    Vivaldi vivaldi{rng};
    EXPECT_TRUE(vivaldi.update("a", {}, 200ms) && vivaldi.update("a", {}, 207ms));
    if (forgotten) vivaldi.forget("a");
    EXPECT_TRUE(vivaldi.update("a", {}, third));
    return distance(vivaldi.own(), {});
  };
  EXPECT_EQ(after(1900ms, false), after(207ms, false));
  EXPECT_GT(after(1900ms, true), after(207ms, true));
}

// The mean relative error of all pairs after 1,000 samples per node. `truth` is in milliseconds.
double mean_error(int count, const std::function<double(int, int)>& truth) {
  Rng rng{1};
  std::map<int, Vivaldi> all;
  for (int i = 0; i < count; ++i) all.emplace(i, rng);
  for (int step = 0; step < 1000 * count; ++step) {
    const int i = step % count, j = static_cast<int>(rng.below(static_cast<std::uint32_t>(count)));
    EXPECT_TRUE(i == j || all.at(i).update(std::to_string(j), all.at(j).own(),
                                           Duration{std::llround(truth(i, j) * 1e6)}));
  }
  double sum = 0;
  for (int i = 0; i < count; ++i) {
    for (int j = 0; j < i; ++j)
      sum += std::abs(static_cast<double>(distance(all.at(i).own(), all.at(j).own()).count()) /
                          1e6 / truth(i, j) -
                      1);
  }
  return 2 * sum / (count * (count - 1));
}

TEST_F(SerfCoordinates, ConvergeOnALineAGridAndTwoSites) {
  EXPECT_LT(mean_error(10, [](int i, int j) { return 10 * std::abs(i - j); }), 0.005);
  EXPECT_LT(mean_error(25,
                       [](int i, int j) {
                         const int rows = i / 5 - j / 5;
                         return 10 * std::hypot(i % 5 - j % 5, rows);
                       }),
            0.0025);
  EXPECT_LT(mean_error(10, [](int i, int j) { return i / 5 == j / 5 ? 1 : 11; }), 0.0054);
}

TEST_F(SerfCoordinates, AreLearnedFromProbesAndRemovedOnReap) {
  loop->set_conditions({.latency_min = 10ms, .latency_max = 10ms});
  start_cluster(3);
  options.coordinates = false;
  start(4);
  join(4);
  pass(3min);
  EXPECT_LT(std::chrono::abs(*n(1).rtt("n2") - 20ms), 1ms);
  EXPECT_LT(std::chrono::abs(*n(1).rtt("n2", "n3") - 20ms), 1ms);
  EXPECT_FALSE(n(1).rtt("n4") || n(4).coordinate("n4") || n(4).coordinate("n1"));
  EXPECT_TRUE(n(2).leave(20s) && n(1).force_leave("n2", true));
  EXPECT_FALSE(n(1).coordinate("n2"));
}

}  // namespace
}  // namespace gossipod::serf::test
