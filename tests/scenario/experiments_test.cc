// The experiments of docs/experiments.md in a few seconds: what the detector promises, with fewer
// runs. `make experiments` runs them all.
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>

#include "deaths.h"
#include "outcome.h"
#include "strike.h"
#include "troubles.h"
#include "way.h"

namespace gossipod::sim::experiments {
namespace {

using std::chrono::milliseconds;

template <class Run>
Outcome repeat(std::uint64_t seeds, Run run) {
  Outcome all;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const Outcome outcome = run(seed);
    EXPECT_EQ(outcome.untold, 0u) << "seed " << seed;
    EXPECT_EQ(outcome.removed, 0u) << "seed " << seed;
    all.add(outcome);
  }
  return all;
}

TEST(Experiments, AKilledProcessIsKnownToAll) {
  const Outcome ten = repeat(50, [](auto seed) { return one_by_one(ours(), seed, 10, 1, false); });
  EXPECT_LE(quantile(ten.all, 0.99), 0.5);
  const Outcome fifty =
      repeat(20, [](auto seed) { return one_by_one(ours(), seed, 50, 1, false); });
  EXPECT_LE(quantile(fifty.all, 0.99), 0.5);
}

TEST(Experiments, ALostHostIsKnownToAll) {
  const Way patient =
      with(ours(), [](Config& config) { config.witness_timeout = milliseconds{2500}; });
  const Outcome lost =
      repeat(20, [&](auto seed) { return one_by_one(patient, seed, 50, 1, true); });
  EXPECT_LE(quantile(lost.all, 0.5), 3.5);
  EXPECT_LE(quantile(lost.all, 1), 8);
}

TEST(Experiments, NobodyIsRemovedWhileAQuarterIsLost) {
  repeat(2, [](auto seed) { return lossy_minutes(ours(), seed, 50, 250, 5); });
  repeat(10, [](auto seed) { return lossy_minutes(ours(), seed, 5, 250, 5); });
}

TEST(Experiments, OneIsLeftAtLast) {
  const Outcome last = repeat(20, [](auto seed) {
    Stage stage{seed, 4, ours()};
    Outcome outcome;
    for (std::size_t victim = 0; victim < 3; ++victim)
      strike(stage, {.victims = {victim}}, outcome);
    return outcome;
  });
  EXPECT_LE(quantile(last.all, 0.99), 0.5);
}

// No witness is left, but each of the four had a bond to or from the survivor.
TEST(Experiments, FourOfFiveKilledAtOnceAreFoundWithoutTheOrdinaryTimeout) {
  const Outcome killed = repeat(20, [](auto seed) {
    Stage stage{seed, 5, ours()};
    Outcome outcome;
    strike(stage, {.victims = stage.choose(4)}, outcome);
    return outcome;
  });
  EXPECT_LE(quantile(killed.all, 1), 5);
}

// Each side is still gossiping its verdicts on the other when the network is back.
TEST(Experiments, AShortPartitionRemovesNobodyOnTheSameSide) {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Stage stage{seed, 7, ours()};
    World& world = stage.world();
    const std::size_t border = 2 + seed % 2;
    world.split(border);
    world.run_for(milliseconds{4000 + stage.below(6000)});
    world.heal();
    world.run_for(std::chrono::seconds{20});
    for (const Heard& heard : world.heard()) {
      if (heard.kind != swim::Event::Kind::dead) continue;
      EXPECT_NE(heard.by < border, Stage::member_called(heard.about) < border) << "seed " << seed;
    }
  }
}

TEST(Experiments, TheSameSeedGivesTheSameRun) {
  const auto run = [] { return one_by_one(ours(), 7, 10, 2, true); };
  EXPECT_EQ(run().all, run().all);
  EXPECT_EQ(run().datagrams, run().datagrams);
}

}  // namespace
}  // namespace gossipod::sim::experiments
