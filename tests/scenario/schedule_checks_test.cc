// Tests the checks of the fault schedules with fixed event histories.
#include <gtest/gtest.h>

#include <vector>

#include "schedules/death_checks.h"
#include "schedules/healing_checks.h"
#include "schedules/isolation_checks.h"
#include "schedules/summary.h"

namespace gossipod::sim::schedules {
namespace {

using std::chrono::seconds;
using Kind = Report::Kind;
using Checks = std::vector<Check>;

// Four members, of which m0 is cut off from 10 s to 30 s. m3 is killed at 100 s.
Schedule with_m0_cut_off() {
  const Fault partition{.family = Family::partition,
                        .begin = seconds{10},
                        .end = seconds{30},
                        .subjects = only(0),
                        .peers = first_members(4) & ~only(0),
                        .drops_udp = true,
                        .tcp = Tcp::drop};
  return {.members = 4, .faults = {partition}, .crash = {seconds{100}, only(3), false}};
}

Outcome outcome_of(const std::vector<Report>& reports) {
  Outcome outcome;
  for (std::size_t by = 0; by < 4; ++by) {
    for (std::size_t about = 0; about < 4; ++about) {
      outcome.history.reports.push_back({seconds{-1}, by, Kind::join, about});
    }
  }
  outcome.history.reports.insert(outcome.history.reports.end(), reports.begin(), reports.end());
  outcome.history.end = seconds{110};
  return outcome;
}

Checks failed_in(const Outcome& outcome) {
  Checks checks;
  for (const Violation& violation : outcome.violations) checks.push_back(violation.check);
  return checks;
}

TEST(ScheduleChecks, AVerdictIsDisputableUnlessTheMemberWasSilentOrHadCrashed) {
  const Truth truth{with_m0_cut_off()};
  Report verdict{.at = seconds{20}, .by = 1, .kind = Kind::dead, .about = 3, .accuser = 1};
  EXPECT_TRUE(is_disputable(truth, verdict));
  verdict.evidence = Evidence::bond_ended;
  EXPECT_TRUE(is_disputable(truth, verdict));
  verdict.silence = seconds{4};
  EXPECT_FALSE(is_disputable(truth, verdict));
  verdict.silence = {};
  verdict.at = seconds{101};
  EXPECT_FALSE(is_disputable(truth, verdict));
}

TEST(ScheduleChecks, APartitionCausesNoEventAboutTheOwnSide) {
  const auto failed = [](Kind kind, std::size_t about) {
    Outcome outcome =
        outcome_of({{seconds{12}, 1, Kind::suspect, 0}, {seconds{31}, 1, kind, about}});
    check_healing(Truth{with_m0_cut_off()}, outcome);
    return failed_in(outcome);
  };
  for (const Kind kind : {Kind::suspect, Kind::dead, Kind::leave}) {
    EXPECT_EQ(failed(kind, 0), Checks{});
    EXPECT_EQ(failed(kind, 2), Checks{Check::noisy_healing});
  }
}

TEST(ScheduleChecks, IsolationAndItsEndAreDueWithinFiveIntervals) {
  const auto failed = [](int isolated, int reconnected) {
    Outcome outcome = outcome_of({{seconds{isolated}, 0, Kind::isolated, 0},
                                  {seconds{reconnected}, 0, Kind::reconnected, 0}});
    check_isolation(Truth{with_m0_cut_off()}, outcome);
    return failed_in(outcome);
  };
  EXPECT_EQ(failed(15, 35), Checks{});
  EXPECT_EQ(failed(16, 35), Checks{Check::isolation_missed});
  EXPECT_EQ(failed(15, 36), Checks{Check::reconnection_missed});
  EXPECT_EQ(failed(50, 51), (Checks{Check::isolation_missed, Check::false_isolation}));
}

TEST(ScheduleChecks, ADeathIsFalseUnlessTheMemberWasUnreachableForTheToleratedTime) {
  const auto false_deaths = [](int at) {
    Outcome outcome = outcome_of({{seconds{at}, 1, Kind::dead, 0}});
    check_false_deaths(Truth{with_m0_cut_off()}, true, outcome);
    return outcome.false_deaths.size();
  };
  EXPECT_EQ(false_deaths(13), 1U);
  EXPECT_EQ(false_deaths(14), 0U);
  EXPECT_EQ(false_deaths(40), 0U);
  EXPECT_EQ(false_deaths(90), 1U);
}

TEST(ScheduleChecks, AnIsolatedMemberMustNotGossipItsVerdict) {
  Outcome outcome =
      outcome_of({{seconds{20}, 0, Kind::dead, 1, {}, 0}, {seconds{31}, 2, Kind::dead, 1, {}, 0}});
  check_false_deaths(Truth{with_m0_cut_off()}, true, outcome);
  EXPECT_EQ(failed_in(outcome), Checks{Check::isolated_verdict_spread});
  EXPECT_EQ(outcome.false_deaths.size(), 1U);
}

TEST(ScheduleChecks, DetectionLastsUntilEverySurvivorKnows) {
  const Truth truth{with_m0_cut_off()};
  std::vector<Report> reports{{seconds{101}, 0, Kind::dead, 3}, {seconds{102}, 1, Kind::dead, 3}};
  Outcome incomplete = outcome_of(reports);
  check_completeness(truth, incomplete);
  EXPECT_EQ(failed_in(incomplete), Checks{Check::completeness});

  reports.push_back({seconds{107}, 2, Kind::dead, 3});
  Outcome complete = outcome_of(reports);
  check_completeness(truth, complete);
  EXPECT_EQ(failed_in(complete), Checks{});
  EXPECT_TRUE(complete.is_timed);
  EXPECT_EQ(complete.detection, seconds{7});
}

TEST(ScheduleChecks, FamiliesAreComparedOnlyWithEnoughSamples) {
  const auto regressions = [](std::size_t samples, int ours, std::size_t false_deaths) {
    Trial trial{outcome_of({}), outcome_of({})};
    trial.ours.is_timed = trial.reference->is_timed = true;
    trial.ours.detection = seconds{ours};
    trial.ours.false_deaths.resize(false_deaths);
    trial.reference->detection = seconds{5};
    Summary summary;
    for (std::size_t i = 0; i < samples; ++i) summary.add(with_m0_cut_off(), trial);
    return summary.regressions().size();
  };
  EXPECT_EQ(regressions(99, 7, 1), 0U);
  EXPECT_EQ(regressions(100, 7, 1), 1U);
  EXPECT_EQ(regressions(1000, 7, 1), 3U);
  EXPECT_EQ(regressions(1000, 6, 0), 0U);
}

}  // namespace
}  // namespace gossipod::sim::schedules
