// A short form of the experiments in docs/experiments.md, and tests of the page generator. `make
// experiments` runs the full set.
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "detection.h"
#include "document.h"
#include "failure.h"
#include "false_positives.h"
#include "measures.h"
#include "outcome.h"
#include "results.h"
#include "summary.h"
#include "variant.h"

namespace gossipod::sim::experiments {
namespace {

using std::chrono::milliseconds;

template <class Run>
Outcome repeat(std::uint64_t seeds, Run run) {
  Outcome all;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const Outcome outcome = run(seed);
    EXPECT_EQ(outcome.undetected, 0u) << "seed " << seed;
    EXPECT_EQ(outcome.removed, 0u) << "seed " << seed;
    all.add(outcome);
  }
  return all;
}

TEST(Experiments, AllMembersDetectACrash) {
  const Outcome ten = repeat(
      50, [](auto seed) { return sequential_failures(gossipod_defaults(), seed, 10, 1, false); });
  EXPECT_LE(quantile(ten.all, 0.99), 0.5);
  const Outcome fifty = repeat(
      20, [](auto seed) { return sequential_failures(gossipod_defaults(), seed, 50, 1, false); });
  EXPECT_LE(quantile(fifty.all, 0.99), 0.5);
}

TEST(Experiments, AllMembersDetectAHostFailure) {
  const Variant short_timeout = with(
      gossipod_defaults(), [](Config& config) { config.witness_timeout = milliseconds{2500}; });
  const Outcome lost =
      repeat(20, [&](auto seed) { return sequential_failures(short_timeout, seed, 50, 1, true); });
  EXPECT_LE(quantile(lost.all, 0.5), 3.5);
  EXPECT_LE(quantile(lost.all, 1), 8);
}

TEST(Experiments, NoFalsePositivesAt25PercentLoss) {
  repeat(2, [](auto seed) { return run_loss(gossipod_defaults(), seed, 50, 250, 5); });
  repeat(10, [](auto seed) { return run_loss(gossipod_defaults(), seed, 5, 250, 5); });
}

// State changes are reported as a rate, so a gap in the observation would inflate them.
TEST(Experiments, LossyMembersAreObservedForTheWholeRun) {
  const Outcome outcome = run_lossy_members(gossipod_defaults(), 1, 12);
  EXPECT_NEAR(outcome.watched, 2 * 10 * 600, 1);
}

TEST(Experiments, CrashesAreDetectedDownToTheLastMember) {
  const Outcome last = repeat(20, [](auto seed) {
    Testbed testbed{seed, 4, gossipod_defaults()};
    Outcome outcome;
    for (std::size_t victim = 0; victim < 3; ++victim)
      inject(testbed, {.victims = {victim}}, outcome);
    return outcome;
  });
  EXPECT_LE(quantile(last.all, 0.99), 0.5);
}

// No peer is left to confirm a suspicion, but each victim had an idle TCP connection (bond) with
// the survivor.
TEST(Experiments, FourOfFiveSimultaneousCrashesAreDetectedBeforeTheSuspicionTimeout) {
  const Outcome killed = repeat(20, [](auto seed) {
    Testbed testbed{seed, 5, gossipod_defaults()};
    Outcome outcome;
    inject(testbed, {.victims = testbed.choose(4)}, outcome);
    return outcome;
  });
  EXPECT_LE(quantile(killed.all, 1), 5);
}

// Each side is still gossiping dead messages about the other when the partition heals.
TEST(Experiments, AShortPartitionRemovesNoMemberOnTheSameSide) {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Testbed testbed{seed, 7, gossipod_defaults()};
    World& world = testbed.world();
    const std::size_t border = 2 + seed % 2;
    world.split(border);
    world.run_for(milliseconds{4000 + testbed.below(6000)});
    world.heal();
    world.run_for(std::chrono::seconds{20});
    for (const Heard& heard : world.heard()) {
      if (heard.kind != swim::Event::Kind::dead) continue;
      EXPECT_NE(heard.by < border, Testbed::index_of(heard.about) < border) << "seed " << seed;
    }
  }
}

TEST(Experiments, TheSameSeedGivesTheSameRun) {
  const auto run = [] { return sequential_failures(gossipod_defaults(), 7, 10, 2, true); };
  EXPECT_EQ(run().all, run().all);
  EXPECT_EQ(run().datagrams, run().datagrams);
}

// Every run detects its failure first after 1 s, and last after 3 s (memberlist) or 1.5 s.
std::vector<Experiment> synthetic_experiment(const Figure& figure, std::uint64_t false_positives) {
  const auto run = [false_positives](const Variant& variant, std::uint64_t) {
    Outcome outcome;
    outcome.first = {1};
    outcome.all = {variant.key == "gossipod" ? 1.5 : 3};
    outcome.removed = false_positives;
    return outcome;
  };
  const Scenario scenario{.key = "ten",
                          .variants = {{memberlist_rules(), 1, 1}, {gossipod_defaults(), 2, 1}},
                          .run = run,
                          .figures = {figure, detection_errors()},
                          .members = 10};
  return {{"name", "Title", "About.", {scenario}}};
}

std::string page_of(const std::vector<Experiment>& experiments, bool with_plots = false) {
  return document_of(results_of(experiments, {}), {}, "experiments", with_plots);
}

std::string missed_goals_in(const std::vector<Experiment>& experiments) {
  return missed_goals_of(results_of(experiments, {}), {});
}

bool contains(const std::string& text, const std::string& part) { return text.contains(part); }

TEST(ExperimentsPage, SummaryAndPlotsShowTheSameResults) {
  const auto experiments = synthetic_experiment(detection_time({}), 0);
  const std::string page = page_of(experiments, true);
  EXPECT_PRED2(contains, page, "| Detection time, s: Title | **1.50** (3) |");
  EXPECT_PRED2(contains, page, "| Dissemination latency, ms: Title | **500** (2,000) |");
  EXPECT_PRED2(contains, page, "(plots/experiments_detection.svg)");
  EXPECT_FALSE(contains(page_of(experiments), "plots/"));
  EXPECT_PRED2(contains, plot_data_of(results_of(experiments, {})),
               R"({"label":"gossipod","points":[[10,500.0,500.0,500.0]]})");
}

TEST(ExperimentsPage, ErrorsAreASentenceOnlyIfThereAreNone) {
  const std::string clean = page_of(synthetic_experiment(detection_time({}), 0));
  EXPECT_PRED2(contains, clean, "with no false positives");
  EXPECT_PRED2(contains, clean, "| ten | 3 / 3 | 1.50 / 1.50 | 1, 2 |");
  const std::string faulty = page_of(synthetic_experiment(detection_time({}), 4));
  EXPECT_FALSE(contains(faulty, "with no false positives"));
  EXPECT_PRED2(contains, faulty, "| 0 / 4 | 0 / 4 |");
  EXPECT_PRED2(contains, missed_goals_in(synthetic_experiment(detection_time({}), 4)),
               "| Title: ten | Errors per run: false positives | 4 | 0 | 1 |");
}

TEST(ExperimentsPage, DetailsAppearOnlyOnRequest) {
  auto experiments = synthetic_experiment(detection_time({}), 0);
  Scenario& scenario = experiments[0].scenarios[0];
  scenario.figures.push_back(as_detail(first_detection()));
  EXPECT_FALSE(contains(page_of(experiments), "First detection"));
  scenario.detail = true;
  EXPECT_FALSE(contains(page_of(experiments), "| ten |"));
  RunOptions full;
  full.full = true;
  RunOptions one_row;
  one_row.row = "ten";
  for (const RunOptions& options : {full, one_row}) {
    EXPECT_PRED2(contains, document_of(results_of(experiments, options), options, "", false),
                 "| ten | 3 / 3 / 3 | 1.50 / 1.50 / 1.50 | 1 / 1 | 1 / 1 | 1, 2 |");
  }
}

TEST(ExperimentsPage, GoalsAreCheckedButNotShown) {
  const auto missed = synthetic_experiment(detection_time({.p99 = 1}), 0);
  const auto met = synthetic_experiment(detection_time({.p99 = 2}), 0);
  EXPECT_EQ(page_of(missed), page_of(met));
  EXPECT_PRED2(contains, missed_goals_in(missed), "p99 | 1.50 | 1 |");
  EXPECT_EQ(missed_goals_in(met), "");
}

TEST(ExperimentsPage, AMissedGoalThatIsSetByTheBaselineShowsTheBaseline) {
  Figure figure{"Speed",
                {{"median", [](const Outcome& outcome) { return 3 / outcome.all[0]; }, {}}}};
  figure.limited_by_baseline = true;
  EXPECT_PRED2(contains, missed_goals_in(synthetic_experiment(figure, 0)),
               "| Title: ten | Speed | 2 | 1 | 1 |");
}

}  // namespace
}  // namespace gossipod::sim::experiments
