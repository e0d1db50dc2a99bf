// The numbers of SWIM's paper (Das, Gupta, Motivala, DSN 2002), reproduced by the production
// machine in virtual time. Each prints what was measured beside what theory says; CONTRIBUTING.md
// tells what is what.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <optional>
#include <vector>

#include "base/rng.h"
#include "scenario/theory.h"
#include "support/ring.h"

namespace gossipod::theory {
namespace {

using namespace std::chrono_literals;
using test::Ring;
using Kind = swim::Event::Kind;

// SWIM 3.1: no suspicion, no local health; the verdict falls at the end of the period. What is
// found is told only once, on a ping, so that nothing but the probes counts.
Config basic(Duration period) {
  Config config;
  use_memberlist_detector(config);
  config.level = Level::infection;
  config.retransmit_multiplier = 0;
  config.probing_interval = period;
  config.ack_timeout = period / 4;
  config.indirect_ack_timeout = period;
  config.indirect_checks = 1;
  config.stream_fallback = false;
  config.health_max_multiplier = 1;
  config.gossip_interval = Duration{0};
  config.push_pull_interval = Duration{0};
  return config;
}

TEST(TheorySwim, EachMemberSendsAndReceivesTwoPacketsAPeriod) {
  for (const std::size_t members : {4u, 13u, 28u, 56u, 1000u}) {
    Ring ring{members, basic(2s), 1};
    ring.run_for(4s);
    const std::uint64_t sent = ring.sent();
    const std::uint64_t received = ring.received();
    ring.run_for(40 * 2s);
    const double periods = 40.0 * static_cast<double>(members);
    const std::string name = "SW-1 n=" + std::to_string(members) + " packets a period, ";
    // 0.02 of 2.
    compare(name + "sent", static_cast<double>(ring.sent() - sent) / periods, 2.0, 0.01);
    compare(name + "received", static_cast<double>(ring.received() - received) / periods, 2.0,
            0.01);
  }
}

// How long until anybody says that a crashed member failed, in periods; one for each crash.
std::vector<double> detections(std::size_t members, std::size_t wanted, std::uint64_t seed) {
  constexpr Duration period = 1s;
  Ring ring{members, basic(period), seed};
  Rng dice{seed};
  ring.run_for(10s);
  std::vector<double> all;
  std::vector<TimePoint> found(members, never);
  std::vector<std::size_t> crashed;
  ring.on_event = [&](std::size_t, const swim::Event& event) {
    if (event.kind != Kind::dead) return;
    const std::size_t who = std::stoul(std::string{event.who->name()}.substr(1));
    found[who] = std::min(found[who], ring.now());
  };
  const std::size_t at_once = members / 128 + 1;
  while (all.size() < wanted) {
    ring.run_for(dice.below(period));
    crashed.clear();
    while (crashed.size() < at_once) {
      const std::size_t who = dice.below(static_cast<std::uint32_t>(members));
      if (std::ranges::count(crashed, who) == 0) crashed.push_back(who);
    }
    for (const std::size_t who : crashed) {
      found[who] = never;
      ring.silence(who);
    }
    const TimePoint start = ring.now();
    const auto all_found = [&] {
      return std::ranges::all_of(crashed, [&](std::size_t who) { return found[who] != never; });
    };
    while (!all_found()) ring.run_for(period / 10);
    for (const std::size_t who : crashed) {
      all.push_back(std::chrono::duration<double>(found[who] - start).count());
      ring.revive(who);
    }
  }
  return all;
}

double mean(const std::vector<double>& values) {
  double sum = 0;
  for (const double value : values) sum += value;
  return sum / static_cast<double>(values.size());
}

double median(std::vector<double> values) {
  const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
  std::nth_element(values.begin(), middle, values.end());
  return *middle;
}

// Rounds until the first of n-1 pings a crashed member, each going through all others in random
// order, as the machine does and SWIM 4.3 says. With targets at random it is 1/(1-(1-1/n)^(n-1)).
double rounds_by_round_robin(std::size_t members) {
  const double others = static_cast<double>(members - 1);
  double sum = 0;
  for (std::size_t left = 1; left < members; ++left) {  // of a pass through the others
    for (std::size_t rounds = 0; rounds < members; ++rounds) {
      const double here = static_cast<double>(std::min(rounds, left));
      const double next = static_cast<double>(rounds) - here;
      sum += std::pow((1 - here / others) * (1 - next / others), others) / others;
    }
  }
  return sum;
}

TEST(TheorySwim, ACrashIsDetectedAsFastAsInThePaperWhateverTheSize) {
  // A crash of one member among n; periods to the first verdict, with independent phases. The round
  // in which it is first pinged is the one that ends with the verdict.
  struct Case {
    std::size_t members;
    std::size_t crashes;
  };
  std::vector<double> means;
  for (const Case& c : {Case{16, 10'000}, Case{64, 10'000}, Case{256, 3'000}, Case{1024, 1'000}}) {
    const auto crashes = static_cast<std::size_t>(static_cast<double>(c.crashes) * effort());
    const std::vector<double> found = detections(c.members, crashes, 5);
    const std::string name = "n=" + std::to_string(c.members) + " ";
    double rounds = 0;
    // One probe of each member in each window of one period: a synchronous round.
    for (const double periods : found) rounds += std::ceil(periods - 1);
    rounds /= static_cast<double>(found.size());
    if (found.size() >= 3'000) {
      compare("SW-3 " + name + "first detection, rounds, round robin", rounds,
              rounds_by_round_robin(c.members), 0.02);
      if (c.members >= 256) compare("SW-3 " + name + "e/(e-1)", rounds, 1.5820, 0.02);
    }
    const double average = mean(found);
    // By round robin a small group needs less: 1 + (n-1)/n.
    means.push_back(average / (2 - 1 / static_cast<double>(c.members)));
    if (c.members == 16) continue;
    if (found.size() < 3'000) continue;  // chance alone is 2 %
    compare("SW-4 " + name + "first verdict, mean, periods", average, 2.0, 0.02);
    compare("SW-4 " + name + "first verdict, median, periods", median(found), 1 + std::log(2.0),
            0.02);
  }
  const auto [least, most] = std::ranges::minmax(means);
  std::printf(
      "SW-5 mean of the first verdict by 2 - 1/n, n=16 to 1024: largest / smallest %.4f, "
      "at most 1.05\n",
      most / least);
  EXPECT_LE(most / least, 1.05);
}

TEST(TheorySwim, NobodyWaitsLongerThanTwoRoundsForItsPing) {
  for (const std::size_t members : {8u, 32u, 100u}) {
    Ring ring{members, basic(1s), 3};
    std::vector<std::vector<TimePoint>> last(members, std::vector<TimePoint>(members, never));
    Duration longest{0};
    Duration sum{0};
    std::uint64_t gaps = 0;
    ring.on_ping = [&](std::size_t from, std::size_t to) {
      TimePoint& before = last[from][to];
      if (before != never) {
        longest = std::max(longest, ring.now() - before);
        sum += ring.now() - before;
        ++gaps;
      }
      before = ring.now();
    };
    ring.run_for(Duration{1s} * static_cast<int>(members * 30));
    const double bound = 2.0 * static_cast<double>(members) - 1;
    const double periods = std::chrono::duration<double>(longest).count();
    std::printf("SW-6 n=%zu longest wait of %llu: %.0f periods, bound %.0f, mean %.2f\n", members,
                static_cast<unsigned long long>(gaps), periods, bound,
                std::chrono::duration<double>(sum).count() / static_cast<double>(gaps));
    EXPECT_LE(periods, bound);
    EXPECT_GE(periods, 0.75 * bound);  // the bound is no luxury
  }
}

TEST(TheorySwim, ASuspicionOfThePrototypeLastsThreeLogarithms) {
  // 3 * ceil(ln(n + 1)) periods, as SWIM's prototype had it: a fixed time, to be configured.
  for (const auto& [members, expected] : {std::pair{8u, 9}, std::pair{19u, 9}, std::pair{20u, 12},
                                          std::pair{52u, 12}, std::pair{55u, 15}}) {
    Config config = basic(2s);
    config.level = Level::suspicion;
    const int periods = 3 * static_cast<int>(std::ceil(std::log(members + 1.0)));
    config.suspicious_timeout = periods * 2s;
    config.suspicion_max_multiplier = 1;
    Ring ring{members, config, 2};
    std::optional<TimePoint> suspected;
    std::optional<TimePoint> died;
    ring.on_event = [&](std::size_t by, const swim::Event& event) {
      if (by != 1) return;
      if (event.kind == Kind::suspect && !suspected) suspected = ring.now();
      if (event.kind == Kind::dead && !died) died = ring.now();
    };
    ring.silence(0);
    // Nobody else may tell it of the death: it has to come to that by itself.
    while (!suspected) ring.run_for(100ms);
    for (std::size_t who = 2; who < members; ++who) ring.silence(who);
    while (!died) ring.run_for(100ms);
    compare("SW-8 n=" + std::to_string(members) + " suspicion, periods",
            std::chrono::duration<double>(*died - *suspected).count() / 2, expected, 0);
  }
}

}  // namespace
}  // namespace gossipod::theory
