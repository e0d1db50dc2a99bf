// Bursts of updates converge quickly, with little more traffic than the baseline
// (Config::eager_gossip off): five packets per member and gossip interval instead of three.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "scenario/seeds.h"
#include "scenario/traffic.h"
#include "world.h"

namespace gossipod::sim::test {
namespace {

using namespace std::chrono_literals;

struct Burst {
  double peak = 0;         // datagrams from all members in one gossip interval
  double in_a_second = 0;  // the same over five intervals
  Duration convergence{};  // from the last change until convergence
};

constexpr Duration interval = 200ms;

class Testbed {
 public:
  Testbed(std::size_t members, bool eager, const std::function<void(Config&)>& configure = {})
      : world{1,
              {.members = members,
               .configure =
                   [=](std::size_t, Config& config) {
                     config.eager_gossip = eager;
                     if (configure) configure(config);
                   },
               .check_every = 10'000}} {
    world.start_all_joined();
    EXPECT_TRUE(world.until([&] { return world.settled(); }, 300s));
    world.run_for(30s);
  }

  // Runs until the condition holds, and records the traffic.
  Duration until(const std::function<bool()>& holds, Duration within = 120s) {
    const TimePoint start = world.now();
    while (!holds() && world.now() - start < within) step();
    return world.now() - start;
  }
  void step() {
    const double before = sent(world).datagrams;
    world.run_for(interval);
    last_.push_back(sent(world).datagrams - before);
    if (last_.size() > 5) last_.erase(last_.begin());
    burst.peak = std::max(burst.peak, last_.back());
    burst.in_a_second =
        std::max(burst.in_a_second, std::accumulate(last_.begin(), last_.end(), 0.0));
  }
  [[nodiscard]] bool all_know(std::size_t whom, const std::string& text) const {
    for (std::size_t who = 0; who < world.size(); ++who) {
      if (world.metadata(who, whom) != text) return false;
    }
    return true;
  }

  World world;
  Burst burst;

 private:
  std::vector<double> last_;
};

void compare(const char* what, const Burst& with, const Burst& without) {
  for (const auto& [rules, burst] : {std::pair{"eager", with}, std::pair{"periodic", without}}) {
    std::printf(
        "%-32s %8s rules: max %5.0f datagrams in 200 ms, %5.0f in 1 s; converged after %5.1f s\n",
        what, rules, burst.peak, burst.in_a_second,
        std::chrono::duration<double>(burst.convergence).count());
  }
  EXPECT_LE(with.peak, 1.7 * without.peak);
  EXPECT_LE(with.in_a_second, 1.7 * without.in_a_second);
  EXPECT_LE(with.convergence, std::max<Duration>(without.convergence, 5s));
}

Burst one_changes_often(bool eager) {
  Testbed testbed{50, eager};
  std::string text;
  for (int i = 0; i < 1000; ++i) {
    testbed.world.set_metadata(7, text = "change " + std::to_string(i));
    if (i % 40 == 39) {
      testbed.step();  // 40 within 200 ms
    }
  }
  testbed.burst.convergence = testbed.until([&] { return testbed.all_know(7, text); });
  return testbed.burst;
}

TEST(DisseminationBursts, OneChangesTwoHundredTimesASecond) {
  compare("one of 50 changes 200 times a s", one_changes_often(true), one_changes_often(false));
}

Burst all_change(bool eager) {
  Testbed testbed{100, eager};
  for (std::size_t i = 0; i < 100; ++i) testbed.world.set_metadata(i, "new");
  testbed.burst.convergence = testbed.until([&] {
    for (std::size_t i = 0; i < 100; ++i) {
      if (!testbed.all_know(i, "new")) return false;
    }
    return true;
  });
  return testbed.burst;
}

TEST(DisseminationBursts, AllChangeAtOnce) {
  compare("100 change at once", all_change(true), all_change(false));
}

Burst halves(bool eager) {
  Testbed testbed{200, eager};
  testbed.world.split(100);
  testbed.world.run_for(30s);
  testbed.world.heal();
  testbed.burst.convergence = testbed.until([&] { return testbed.world.settled(); }, 300s);
  return testbed.burst;
}

TEST(DisseminationBursts, PartitionHealsBetweenHalvesOfAHundred) {
  compare("partition of 2 x 100 heals", halves(true), halves(false));
}

Burst all_restart(bool eager) {
  Testbed testbed{50, eager};
  for (std::size_t i = 0; i < 50; ++i) testbed.world.restart(i, "again");
  for (std::size_t i = 1; i < 50; ++i) testbed.world.join(i, 0);
  testbed.burst.convergence = testbed.until([&] { return testbed.world.settled(); });
  return testbed.burst;
}

TEST(DisseminationBursts, AllRestartAtOnce) {
  compare("50 restart at once", all_restart(true), all_restart(false));
}

// --- Other conditions: a change among 20 reaches all within 2 s

void reaches_all(const char* what, const std::function<void(Config&)>& configure,
                 const VirtualConditions& conditions = {}) {
  Testbed testbed{20, true, configure};
  testbed.world.set_weather(conditions);
  testbed.world.run_for(10s);
  Duration latest{};
  for (std::size_t i = 0; i < 50; ++i) {
    const std::string text = "change " + std::to_string(i);
    testbed.world.set_metadata(i % 20, text);
    const TimePoint start = testbed.world.now();
    EXPECT_TRUE(testbed.world.until([&] { return testbed.all_know(i % 20, text); }, 60s));
    latest = std::max(latest, testbed.world.now() - start);
    testbed.world.run_for(4s);
  }
  std::printf("%-32s max latency %.3f s\n", what, std::chrono::duration<double>(latest).count());
  EXPECT_LE(latest, 2s);
}

TEST(DisseminationSettings, WithAKey) {
  reaches_all("with a key",
              [](Config& config) { config.keys = {std::vector<std::uint8_t>(32, 7)}; });
}
TEST(DisseminationSettings, WithoutSuspicions) {
  reaches_all("level infection", [](Config& config) { config.level = Level::infection; });
}
TEST(DisseminationSettings, WithoutGossip) {
  reaches_all("level basic", [](Config& config) { config.level = Level::basic; });
}
TEST(DisseminationSettings, WithHighLatency) {
  VirtualConditions far;
  far.latency_min = 50ms;
  far.latency_max = 60ms;
  reaches_all("100 ms round trip", {}, far);
}

}  // namespace
}  // namespace gossipod::sim::test
