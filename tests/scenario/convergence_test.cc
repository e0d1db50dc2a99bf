// Convergence time after concurrent joins, network partitions and packet loss. Each test also
// measures and prints the baseline (Config::eager_gossip off).
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <string>
#include <vector>

#include "scenario/seeds.h"
#include "scenario/traffic.h"
#include "world.h"

namespace gossipod::sim::test {
namespace {

using namespace std::chrono_literals;

double seconds(Duration span) { return std::chrono::duration<double>(span).count(); }

// Convergence times over several seeds.
struct Times {
  std::vector<Duration> all;

  [[nodiscard]] Duration latest() const { return std::ranges::max(all); }
  [[nodiscard]] Duration median() const {
    std::vector<Duration> sorted = all;
    std::ranges::sort(sorted);
    return sorted[sorted.size() / 2];
  }
  [[nodiscard]] std::ptrdiff_t later_than(Duration span) const {
    return std::ranges::count_if(all, [span](Duration one) { return one > span; });
  }
};

void print(const char* what, const char* rules, const Times& times) {
  std::printf("%-34s %8s rules: %4zu times, median %6.3f s, max %6.3f s, over 2 s %td\n", what,
              rules, times.all.size(), seconds(times.median()), seconds(times.latest()),
              times.later_than(2s));
}

WorldOptions options(std::size_t members, bool eager) {
  return {.members = members,
          .configure = [eager](std::size_t, Config& config) { config.eager_gossip = eager; },
          .check_every = 10'000};
}

// Returns the time until the last join event that makes the cluster converge.
Duration until_settled(World& world, Duration within) {
  const TimePoint start = world.now();
  world.forget_heard();
  while (!world.settled()) {
    if (world.now() - start >= within) return within;
    world.run_for(std::min<Duration>(1s, within));
  }
  TimePoint last = start;
  for (const Heard& heard : world.heard()) {
    if (heard.kind == swim::Event::Kind::join) last = heard.at;
  }
  return last - start;
}

// --- Joins

// All join through the first member within 10 ms.
Duration eight_join(std::uint64_t seed, bool eager) {
  World world{seed, options(8, eager)};
  world.start(0);
  const TimePoint start = world.now();
  for (std::size_t i = 1; i < world.size(); ++i) {
    world.start(i);
    world.join(i, 0);
    world.run_for(seed % 11 * 1ms / 7);
  }
  return world.now() - start + until_settled(world, 120s);
}

TEST(Convergence, EightJoinAtOnce) {
  Times with;
  Times without;
  const std::uint64_t runs =
      std::max<std::uint64_t>(500, 50 * seeds());  // slow convergence is rare
  for (std::uint64_t seed = 1; seed <= runs; ++seed) {
    with.all.push_back(eight_join(seed, true));
    without.all.push_back(eight_join(seed, false));
  }
  print("8 join within 10 ms", "eager", with);
  print("8 join within 10 ms", "periodic", without);
  EXPECT_EQ(with.later_than(2s), 0);
  EXPECT_LT(with.latest(), without.latest());
}

struct Crowd {
  Duration settled{};
  double bytes = 0;  // sent within the first 20 s
};

Crowd crowd_joins(std::uint64_t seed, bool eager) {
  World world{seed, options(500, eager)};
  for (std::size_t i = 0; i < world.size(); ++i) world.start(i);
  for (std::size_t i = 1; i < world.size(); ++i) world.join(i, 0);
  const TimePoint start = world.now();
  Crowd crowd{.settled = until_settled(world, 120s)};
  world.run_for(std::max<Duration>(start + 20s - world.now(), 0s));
  const Traffic all = sent(world);
  crowd.bytes = all.bytes + all.stream_bytes;
  std::printf("500 join at once, %s rules: converged after %.3f s, %.1f MB in 20 s\n",
              eager ? "eager" : "periodic", seconds(crowd.settled), crowd.bytes / 1e6);
  return crowd;
}

TEST(Convergence, FiveHundredJoinAtOnce) {
  for (std::uint64_t seed = 1; seed <= 1 + seeds() / 20; ++seed) {
    const Crowd with = crowd_joins(seed, true);
    const Crowd without = crowd_joins(seed, false);
    EXPECT_LE(with.settled, without.settled + 50ms);
    EXPECT_LE(with.bytes, 1.1 * without.bytes);
  }
}

// --- Partitions and packet loss

// Partitions the cluster into two halves of 50, and returns the convergence time after it heals.
Duration split(std::uint64_t seed, bool eager, Duration how_long) {
  World world{seed, options(100, eager)};
  world.start_all_joined();
  EXPECT_LT(until_settled(world, 300s), 300s);
  world.split(50);
  world.run_for(how_long);
  world.heal();
  return until_settled(world, 300s);
}

void expect_partition_heals(const char* what, Duration how_long) {
  Times with;
  Times without;
  for (std::uint64_t seed = 1; seed <= 1 + seeds() / 10; ++seed) {
    with.all.push_back(split(seed, true, how_long));
    without.all.push_back(split(seed, false, how_long));
  }
  print(what, "eager", with);
  print(what, "periodic", without);
  EXPECT_LE(with.latest(), 60s);
  EXPECT_LT(without.latest(), 300s);  // the partition heals in the baseline too
}

TEST(Convergence, PartitionHealsBeforeMembersAreReaped) {
  expect_partition_heals("partition for 20 s", 20s);
}
TEST(Convergence, PartitionHealsAfterMembersAreReaped) {
  expect_partition_heals("partition for 90 s", 90s);
}

// A member receives no datagrams for 4 s while others change. Measures its time to catch up.
Times deaf(std::size_t members, std::size_t changes, bool eager, std::uint64_t rounds) {
  World world{1, options(members, eager)};
  world.start_all_joined();
  EXPECT_LT(until_settled(world, 300s), 300s);
  world.run_for(30s);
  Times times;
  for (std::uint64_t round = 0; round < rounds; ++round) {
    const std::size_t deaf = round * 7 % members;
    const std::string text = "round " + std::to_string(round);
    world.deafen(deaf);
    for (std::size_t i = 1; i <= changes; ++i) world.set_metadata((deaf + i) % members, text);
    world.run_for(4s);
    world.heal();
    const TimePoint healed = world.now();
    const bool knows = world.until(
        [&] {
          for (std::size_t i = 1; i <= changes; ++i) {
            if (world.metadata(deaf, (deaf + i) % members) != text) return false;
          }
          return true;
        },
        300s);
    EXPECT_TRUE(knows);
    times.all.push_back(world.now() - healed);
    world.run_for(10s + round * 377 % 1000 * 1ms);
  }
  return times;
}

TEST(Convergence, CatchesUpAfterMissedUpdates) {
  const Times with = deaf(50, 5, true, 10 + seeds());
  print("no UDP for 4 s while 5 change", "eager", with);
  const Times without = deaf(50, 5, false, 10 + seeds());
  print("no UDP for 4 s while 5 change", "periodic", without);
  EXPECT_EQ(with.later_than(2s), 0);
  EXPECT_LT(with.median(), without.median());
}

// More updates than a member retains for retransmission.
TEST(Convergence, CatchesUpAfterManyMissedUpdates) {
  const Times with = deaf(100, 60, true, 10 + seeds() / 4);
  print("no UDP for 4 s while 60 change", "eager", with);
  const Times without = deaf(100, 60, false, 10 + seeds() / 4);
  print("no UDP for 4 s while 60 change", "periodic", without);
  EXPECT_EQ(with.later_than(5s), 0);
  EXPECT_LT(with.median(), without.median());
}

// False positives spread quickly too, so they must be rare: none in 1,200 member-minutes.
TEST(Convergence, NoFalsePositivesWithAThirdOfPacketsLost) {
  World world{1, options(20, true)};
  world.start_all_joined();
  EXPECT_LT(until_settled(world, 300s), 300s);
  world.set_weather({.loss_per_thousand = 350});
  world.run_for(std::min<Duration>(seeds() * 10min, 60min));
  EXPECT_EQ(world.false_positives(), 0u);
}

}  // namespace
}  // namespace gossipod::sim::test
