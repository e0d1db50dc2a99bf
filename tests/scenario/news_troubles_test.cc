// How soon all agree where much happens at once, or somebody could not hear for a while. Each test
// measures it with the old rules as well (Config::eager_gossip off), and prints both.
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

// What one way to tell took, over some seeds.
struct Times {
  std::vector<Duration> all;

  [[nodiscard]] Duration latest() const { return std::ranges::max(all); }
  [[nodiscard]] Duration middle() const {
    std::vector<Duration> sorted = all;
    std::ranges::sort(sorted);
    return sorted[sorted.size() / 2];
  }
  [[nodiscard]] std::ptrdiff_t later_than(Duration span) const {
    return std::ranges::count_if(all, [span](Duration one) { return one > span; });
  }
};

void print(const char* what, const char* rules, const Times& times) {
  std::printf("%-34s %s rules: %4zu times, half after %6.3f s, latest %6.3f s, late %td\n", what,
              rules, times.all.size(), seconds(times.middle()), seconds(times.latest()),
              times.later_than(2s));
}

WorldOptions options(std::size_t members, bool eager) {
  return {.members = members,
          .configure = [eager](std::size_t, Config& config) { config.eager_gossip = eager; },
          .check_every = 10'000};
}

// How long until all see all, to the moment the last of them said so.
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

// All within 10 ms at most, the first as seed of the others.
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

TEST(NewsTroubles, EightJoinAtOnce) {
  Times with;
  Times without;
  const std::uint64_t runs = std::max<std::uint64_t>(500, 50 * seeds());  // it is rare
  for (std::uint64_t seed = 1; seed <= runs; ++seed) {
    with.all.push_back(eight_join(seed, true));
    without.all.push_back(eight_join(seed, false));
  }
  print("8 join within 10 ms", "new", with);
  print("8 join within 10 ms", "old", without);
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
  std::printf("500 join at once, %s rules: all see all after %.3f s, %.1f MB in 20 s\n",
              eager ? "new" : "old", seconds(crowd.settled), crowd.bytes / 1e6);
  return crowd;
}

TEST(NewsTroubles, FiveHundredJoinAtOnce) {
  for (std::uint64_t seed = 1; seed <= 1 + seeds() / 20; ++seed) {
    const Crowd with = crowd_joins(seed, true);
    const Crowd without = crowd_joins(seed, false);
    EXPECT_LE(with.settled, without.settled + 50ms);
    EXPECT_LE(with.bytes, 1.1 * without.bytes);
  }
}

// --- Who could not hear

// Two halves of 50 for so long, and then until all see all.
Duration split(std::uint64_t seed, bool eager, Duration how_long) {
  World world{seed, options(100, eager)};
  world.start_all_joined();
  EXPECT_LT(until_settled(world, 300s), 300s);
  world.split(50);
  world.run_for(how_long);
  world.heal();
  return until_settled(world, 300s);
}

void splits(const char* what, Duration how_long) {
  Times with;
  Times without;
  for (std::uint64_t seed = 1; seed <= 1 + seeds() / 10; ++seed) {
    with.all.push_back(split(seed, true, how_long));
    without.all.push_back(split(seed, false, how_long));
  }
  print(what, "new", with);
  print(what, "old", without);
  EXPECT_LE(with.latest(), 60s);
  EXPECT_LT(without.latest(), 300s);  // the partition heals with the old rules too
}

TEST(NewsTroubles, HalvesMeetAgainWhileTheyRemember) { splits("split in two for 20 s", 20s); }
TEST(NewsTroubles, HalvesMeetAgainWhenAllIsForgotten) { splits("split in two for 90 s", 90s); }

// A member hears no datagrams for 4 s, while others change; then until it knows of all of them.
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

TEST(NewsTroubles, AMemberThatWasDeafCatchesUp) {
  const Times with = deaf(50, 5, true, 10 + seeds());
  print("deaf for 4 s while 5 change", "new", with);
  const Times without = deaf(50, 5, false, 10 + seeds());
  print("deaf for 4 s while 5 change", "old", without);
  EXPECT_EQ(with.later_than(2s), 0);
  EXPECT_LT(with.middle(), without.middle());
}

// More changes than a member remembers for others.
TEST(NewsTroubles, AndAfterManyChangesToo) {
  const Times with = deaf(100, 60, true, 10 + seeds() / 4);
  print("deaf for 4 s while 60 change", "new", with);
  const Times without = deaf(100, 60, false, 10 + seeds() / 4);
  print("deaf for 4 s while 60 change", "old", without);
  EXPECT_EQ(with.later_than(5s), 0);
  EXPECT_LT(with.middle(), without.middle());
}

// Wrong news are as fast as true ones, so they must stay as rare: none in 1,200 minutes of members.
TEST(NewsTroubles, WhileAThirdIsLostNobodyIsRemoved) {
  World world{1, options(20, true)};
  world.start_all_joined();
  EXPECT_LT(until_settled(world, 300s), 300s);
  world.set_weather({.loss_per_thousand = 350});
  world.run_for(std::min<Duration>(seeds() * 10min, 60min));
  EXPECT_EQ(world.false_positives(), 0u);
}

}  // namespace
}  // namespace gossipod::sim::test
