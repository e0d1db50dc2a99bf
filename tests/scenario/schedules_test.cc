// The failure detector's guarantees under combinations of faults: see CONTRIBUTING.md.
#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "schedules/generator.h"
#include "schedules/run.h"
#include "schedules/trial.h"

namespace gossipod::sim::schedules {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

void expect_no_violation(const Schedule& schedule, const Outcome& outcome) {
  for (const Violation& violation : outcome.violations) {
    ADD_FAILURE() << describe(schedule) << violation.text();
  }
}

// Runs the schedule with nine seeds, each with the crash at another phase of the probing interval.
std::vector<Outcome> run_with_several_seeds(Schedule schedule) {
  std::vector<Outcome> outcomes;
  for (schedule.seed = 1; schedule.seed <= 9; ++schedule.seed) {
    schedule.crash.at += milliseconds{110};
    outcomes.push_back(run_trial(schedule, true).ours);
    expect_no_violation(schedule, outcomes.back());
  }
  return outcomes;
}

// `memberlist` is what memberlist 0.7.0 takes on real sockets. We may take 1 s longer.
void expect_detection_like_memberlist(const Schedule& schedule, Duration memberlist) {
  std::vector<Outcome> outcomes = run_with_several_seeds(schedule);
  for (const Outcome& outcome : outcomes) EXPECT_EQ(outcome.false_deaths.size(), 0U);
  std::ranges::sort(outcomes, {}, &Outcome::detection);
  const Duration median = outcomes[outcomes.size() / 2].detection;
  EXPECT_LE(median, memberlist + seconds{1}) << "median " << seconds_text(median);
}

TEST(Schedules, GeneratedSchedulesKeepTheGuarantees) {
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    const Schedule schedule = generate(seed);
    expect_no_violation(schedule, run_trial(schedule, true).ours);
  }
}

TEST(Schedules, SchedulesOverTcpKeepTheGuarantees) {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const Schedule schedule = generate(seed, PacketTransport::tcp);
    expect_no_violation(schedule, run_trial(schedule, true).ours);
  }
}

// Suspects that keep sending from behind NAT, and suspicions that memberlist starts after a
// removal.
TEST(Schedules, RareGeneratedSchedulesKeepTheGuarantees) {
  for (const std::uint64_t seed :
       {2607U, 3745U, 6399U, 6911U, 18280U, 19418U, 22657U, 37246U, 58167U, 68085U, 102345U}) {
    const Schedule schedule = generate(seed);
    expect_no_violation(schedule, run_trial(schedule, true).ours);
  }
}

TEST(Schedules, TheSameSeedGivesTheSameRun) {
  const auto timeline = [](std::uint64_t seed) {
    return run(generate(seed), Rules::gossipod).history.timeline();
  };
  EXPECT_EQ(timeline(7), timeline(7));
  EXPECT_NE(timeline(7), timeline(8));
}

TEST(Schedules, AKillIsDetectedAfterAFirewallForgotTheConnections) {
  for (const std::size_t members : {3U, 4U, 5U}) {
    const Fault forget{
        .family = Family::forgotten_flows, .subjects = first_members(members), .tcp = Tcp::drop};
    expect_detection_like_memberlist(
        {.members = members, .faults = {forget}, .crash = {seconds{2}, only(1), false}},
        seconds{8});
  }
}

TEST(Schedules, TwoSecondsOfResetsRemoveNobody) {
  const Fault outage{.family = Family::outage,
                     .end = seconds{2},
                     .subjects = only(5),
                     .peers = first_members(5),
                     .drops_udp = true,
                     .tcp = Tcp::reset};
  for (const Outcome& outcome : run_with_several_seeds(
           {.members = 6, .faults = {outage}, .crash = {seconds{30}, only(1), false}})) {
    EXPECT_EQ(outcome.false_deaths.size(), 0U);
  }
}

// The old death arrives as a suspicion, which the others no longer confirm.
TEST(Schedules, AMemberThatMissedADeathCatchesUp) {
  const Fault no_udp{.family = Family::udp_blocked,
                     .begin = seconds{12},
                     .end = seconds{50},
                     .subjects = only(12),
                     .peers = first_members(29) & ~only(12),
                     .drops_udp = true};
  for (const Outcome& outcome : run_with_several_seeds({.members = 29,
                                .profile = NetworkType::wan,
                                .faults = {no_udp},
                                .crash = {seconds{15}, only(17), false}})) {
    EXPECT_LE(outcome.detection, seconds{100}) << seconds_text(outcome.detection);
  }
}

TEST(Schedules, ALostHostIsDetectedWithoutUdp) {
  const Fault no_udp{.family = Family::udp_blocked,
                     .subjects = first_members(3),
                     .peers = first_members(3),
                     .drops_udp = true};
  expect_detection_like_memberlist(
      {.members = 3, .faults = {no_udp}, .crash = {seconds{5}, only(1), true}}, seconds{6});
}

TEST(Schedules, ALostHostIsDetectedWithRoundTripsNearTheAckTimeout) {
  const Fault latency{.family = Family::latency, .span = milliseconds{460}};
  expect_detection_like_memberlist(
      {.members = 4, .faults = {latency}, .crash = {seconds{10}, only(1), true}}, seconds{8});
}

TEST(Schedules, TheLastOfThreeHostsReportsIsolationAndBothDeaths) {
  expect_detection_like_memberlist({.members = 3, .crash = {seconds{2}, only(1) | only(2), true}},
                                   seconds{8});
}

TEST(Schedules, StalledSurvivorsDetectALostHost) {
  const Fault stalls{.family = Family::stalls,
                     .subjects = first_members(3),
                     .span = milliseconds{700},
                     .period = seconds{1}};
  expect_detection_like_memberlist(
      {.members = 4, .faults = {stalls}, .crash = {seconds{5}, only(3), true}}, seconds{7});
}

TEST(Schedules, ARestartedProcessInheritsNoFlapPenalty) {
  Schedule schedule{.members = 5, .crash = {seconds{2}, only(4), true}};
  const Outcome first = run(schedule, Rules::gossipod);
  for (int loss = 2; loss <= 4; ++loss) {
    schedule.faults.push_back({.family = Family::reboot,
                               .begin = schedule.crash.at,
                               .end = schedule.crash.at + seconds{30},
                               .subjects = only(4),
                               .span = seconds{29}});
    schedule.crash.at += seconds{40};
    const Outcome later = run(schedule, Rules::gossipod);
    expect_no_violation(schedule, later);
    EXPECT_TRUE(later.is_timed);
    // The phase of the probes accounts for up to one interval.
    EXPECT_LE(later.detection, first.detection + seconds{1})
        << "power loss " << loss << ": " << seconds_text(later.detection) << ", the first "
        << seconds_text(first.detection);
  }
}

}  // namespace
}  // namespace gossipod::sim::schedules
