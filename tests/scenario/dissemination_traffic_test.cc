// The traffic of eager gossip, compared with the baseline (Config::eager_gossip off).
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <string>

#include "scenario/dissemination.h"
#include "scenario/seeds.h"
#include "scenario/traffic.h"
#include "world.h"

namespace gossipod::sim::test {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t members = 50;

void print(const char* what, const Traffic& traffic) {
  std::printf("%-44s %5.2f datagrams and %6.1f bytes per node-second, %5.1f TCP bytes\n", what,
              traffic.datagrams, traffic.bytes, traffic.stream_bytes);
}

// --- One change, one message

Spread with_rules(Workload workload, Workload::Eager eager) {
  workload.eager = eager;
  const Spread spread = measure_spread(workload);
  std::printf("%s\n", line_of(workload, spread).c_str());
  return spread;
}

TEST(DisseminationTraffic, AChangeCostsNoMoreThanTheBaseline) {
  for (const std::size_t size : {2u, 8u, 50u}) {
    const Workload workload{.members = size, .times = 100};
    const Spread spread = with_rules(workload, Workload::Eager::all);
    const Spread before = with_rules(workload, Workload::Eager::none);
    EXPECT_LE(spread.datagrams, size == 50 ? 270 : before.datagrams) << size;
    EXPECT_LE(spread.bytes, before.bytes) << size;
  }
}

TEST(DisseminationTraffic, ABroadcastCostsLessThanTheBaseline) {
  const Workload workload{.kind = Workload::Kind::broadcast, .members = members, .times = 100};
  const Spread spread = with_rules(workload, Workload::Eager::all);
  const Spread before = with_rules(workload, Workload::Eager::none);
  EXPECT_LE(spread.datagrams, 210);
  EXPECT_LE(spread.bytes, before.bytes / 2);
}

// --- Idle cluster

// Returns the steady-state traffic per member and second. `agree`: whether the cluster converges.
Traffic idle(bool agree, const std::function<void(std::size_t, Config&)>& configure) {
  World world{1, {.members = members, .configure = configure, .check_every = 10'000}};
  world.start_all_joined();
  world.run_for(600s);
  EXPECT_EQ(world.settled(), agree);
  return sent_per_second(world, 600s) * (1.0 / members);
}

TEST(DisseminationTraffic, IdlingTakesTwelveBytesMoreAndFewerPushPulls) {
  const Traffic with = idle(true, [](std::size_t, Config&) {});
  const Traffic without =
      idle(true, [](std::size_t, Config& config) { config.eager_gossip = false; });
  print("nothing changes, eager", with);
  print("nothing changes, periodic", without);
  EXPECT_LE(with.bytes, without.bytes + 12);
  EXPECT_LE(with.bytes + with.stream_bytes, without.bytes + without.stream_bytes);
}

// One member's view can never match the others. Repair attempts must stay bounded.
TEST(DisseminationTraffic, PermanentlyDifferentViewsCostLittle) {
  constexpr std::size_t odd = 7;
  const Traffic agreed = idle(true, [](std::size_t, Config&) {});
  const Traffic full = idle(false, [](std::size_t member, Config& config) {
    if (member == odd) config.members_max = 40;
  });
  const Traffic refused = idle(false, [](std::size_t member, Config& config) {
    if (member != odd) return;
    config.filter_sources = false;
    for (const char* text : {"10.0.0.0/27", "10.0.0.32/28", "10.0.0.48/31"}) {  // not the last one
      config.allowed.push_back(*Prefix::parse(text));
    }
  });
  print("all agree", agreed);
  print("the table of one member is full", full);
  print("a member refuses another one", refused);
  const double most = agreed.bytes + agreed.stream_bytes + 15;
  EXPECT_LE(full.bytes + full.stream_bytes, most);
  EXPECT_LE(refused.bytes + refused.stream_bytes, most);
}

// --- Continuous updates

Traffic under_churn(bool eager, std::chrono::seconds span) {
  World world{1,
              {.members = 200,
               .configure = [&](std::size_t, Config& config) { config.eager_gossip = eager; },
               .check_every = 10'000}};
  world.start_all_joined();
  world.run_for(30s);
  int number = 0;
  const auto change_for = [&](std::chrono::seconds time) {
    for (const int last = number + static_cast<int>(time / 100ms); number < last; ++number) {
      world.set_metadata(static_cast<std::size_t>(number) * 7 % world.size(),
                         std::to_string(number));
      world.run_for(100ms);
    }
  };
  change_for(5s);  // uses up the burst allowance of the rate limit
  const Traffic before = sent(world);
  change_for(span);
  return (sent(world) - before) *
         (1.0 / static_cast<double>(world.size()) / static_cast<double>(span.count()));
}

TEST(DisseminationTraffic, TenChangesASecond) {
  const auto span = std::clamp<std::chrono::seconds>(seeds() * 1s, 10s, 60s);
  const Traffic with = under_churn(true, span);
  const Traffic without = under_churn(false, span);
  print("200 members, 10 changes a second, eager", with);
  print("200 members, 10 changes a second, periodic", without);
  EXPECT_LE(with.datagrams, 1.4 * without.datagrams);
  EXPECT_LE(with.bytes, without.bytes);
}

}  // namespace
}  // namespace gossipod::sim::test
