// Hundreds of members join within seconds: the traffic and the convergence time.
#include <gtest/gtest.h>

#include <cstdio>
#include <functional>

#include "scenario/traffic.h"
#include "world.h"

namespace gossipod::sim::test {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t members = 400;
constexpr std::size_t no_member = members;

// Periodic push-pulls are too rare to help. `plain` behaves like memberlist.
WorldOptions options(std::size_t plain = no_member) {
  return {.members = members,
          .configure =
              [plain](std::size_t member, Config& config) {
                config.push_pull_interval = 1h;
                config.eager_gossip = member != plain;
              },
          .check_every = 10'000};
}

using SeedOf = std::function<std::size_t(std::size_t)>;
std::size_t first_member(std::size_t) { return 0; }

// 200 joins per second.
void join(World& world, std::size_t first, std::size_t end, const SeedOf& seed_of = first_member) {
  for (std::size_t i = first; i < end; ++i) {
    world.start(i);
    if (i > 0) world.join(i, seed_of(i));
    world.run_for(5ms);
  }
}

// Returns the time until all members see all others.
Duration converge(World& world) {
  const TimePoint start = world.now();
  while (!world.settled() && world.now() - start < 30s) world.run_for(250ms);
  const Duration took = world.now() - start;
  const Traffic all = sent(world);
  std::printf("converged after %.2f s; per pair of members %.1f bytes by UDP and %.1f by TCP\n",
              std::chrono::duration<double>(took).count(), all.bytes / (members * members),
              all.stream_bytes / (members * members));
  return took;
}

TEST(MassJoins, EachMemberReceivesEachRecordAboutOnce) {
  World world{1, options()};
  join(world, 0, members);
  EXPECT_LE(converge(world), 1500ms);
  world.run_for(5s);
  // A compressed record takes about 10 bytes. With gossip about newcomers, the total exceeds 40.
  const Traffic all = sent(world);
  EXPECT_LE(all.bytes + all.stream_bytes, 20.0 * members * members);
  EXPECT_EQ(world.count(swim::Event::Kind::suspect), 0u);
}

TEST(MassJoins, LaterUpdatesDoNotRestartTheCatchUp) {
  World world{1, options()};
  join(world, 0, 100);
  world.run_for(20s);
  const auto push_pulls = [&] {
    std::uint64_t all = 0;
    for (std::size_t i = 0; i < 100; ++i) all += world.counter(i, Counter::push_pulls);
    return all;
  };
  const std::uint64_t before = push_pulls();
  for (std::size_t i = 0; i < 15; ++i) {
    world.set_metadata(i, "new");
    world.run_for(100ms);
  }
  world.run_for(2s);
  EXPECT_LT(push_pulls() - before, 10u);
}

TEST(MassJoins, ThroughThreeSeeds) {
  World world{1, options()};
  join(world, 0, members, [](std::size_t member) { return member < 3 ? 0 : member % 3; });
  EXPECT_LE(converge(world), 2s);
}

TEST(MassJoins, EachThroughItsPredecessor) {
  World world{1, options()};
  join(world, 0, members, [](std::size_t member) { return member - 1; });
  EXPECT_LE(converge(world), 2s);
}

TEST(MassJoins, TheSeedCrashes) {
  World world{1, options()};
  join(world, 0, members);
  world.run_for(10ms);
  world.kill(0);
  EXPECT_LE(converge(world), 3s);
  EXPECT_EQ(world.false_positives(), 0u);
}

TEST(MassJoins, AMemberWithoutTheExtensionsStillLearnsByGossip) {
  World world{1, options(20)};
  join(world, 0, members);
  EXPECT_LE(converge(world), 2s);
}

TEST(MassJoins, EstablishedMembersStillLearnByGossip) {
  World world{1, options()};
  join(world, 0, 20);
  world.run_for(90s);
  join(world, 20, members);
  EXPECT_LE(converge(world), 3s);
}

}  // namespace
}  // namespace gossipod::sim::test
