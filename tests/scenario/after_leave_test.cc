// A leave and a quick restart cause both events, even while other members are missing. A leave or
// a death does not delay the detection of the next failure.
#include <gtest/gtest.h>

#include "scenario/settled_cluster.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;

class RestartAfterLeave : public SettledCluster {
 protected:
  static constexpr std::size_t leaver = 1;
  static constexpr std::size_t crashed = 2;

  void start_behind_nat_with_a_crash(std::size_t members, std::uint64_t seed) {
    start_behind_nat(members, seed);
    world->kill(crashed);
    time_until_gone(crashed);
  }
  void leave_and_restart() {
    ASSERT_TRUE(leaves_within(leaver, 10s));
    world->kill(leaver);
    world->run_for(500ms);
    world->start(leaver);
    world->join(leaver, 0);
  }
  void expect_both_events() {
    EXPECT_TRUE(settles_within(30s));
    for (std::size_t by = 0; by < world->size(); ++by) {
      if (by == leaver || by == crashed) continue;
      EXPECT_EQ(events(by, Kind::leave, leaver), 1) << "m" << by;
      EXPECT_EQ(events(by, Kind::join, leaver), 1) << "m" << by;
    }
  }
};

TEST_F(RestartAfterLeave, InALargeClusterBehindNat) {
  start_behind_nat_with_a_crash(100, 1);
  leave_and_restart();
  expect_both_events();
}

TEST_F(RestartAfterLeave, BehindNatWithPacketLoss) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SCOPED_TRACE(seed);
    start_behind_nat_with_a_crash(6, seed);
    world->set_weather({.loss_per_thousand = 200});
    leave_and_restart();
    expect_both_events();
  }
}

TEST_F(RestartAfterLeave, WhileAnObserverIsStalled) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    SCOPED_TRACE(seed);
    start({.members = 5}, seed);
    world->stall(3, 6s);
    leave_and_restart();
    world->run_for(6s);
    expect_both_events();
  }
}

using FailureAfterLeave = SettledCluster;

TEST_F(FailureAfterLeave, IsDetectedAsInAClusterOfTheRemainingMembers) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    for (const std::size_t leavers : {1U, 2U}) {
      start({.members = 4}, seed);
      world->loop().set_proxy(World::endpoint_of(3), VirtualProxy::accept_and_ignore);
      for (std::size_t member = 1; member <= leavers; ++member) {
        ASSERT_TRUE(leaves_within(member, 10s));
        world->kill(member);
      }
      world->lose_host(3);
      EXPECT_LE(time_until_gone(3), 7s) << "seed " << seed << ", " << leavers << " leavers";
    }
  }
}

using FailureAfterDeath = SettledCluster;

TEST_F(FailureAfterDeath, IsDetectedAsInAClusterOfTheRemainingMembers) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    for (const std::size_t deaths : {1U, 2U}) {
      start({.members = 4}, seed);
      world->loop().set_proxy(World::endpoint_of(3), VirtualProxy::accept_and_ignore);
      for (std::size_t member = 1; member <= deaths; ++member) {
        world->kill(member);
        time_until_gone(member);
      }
      world->lose_host(3);
      EXPECT_LE(time_until_gone(3), 7s) << "seed " << seed << ", " << deaths << " deaths";
    }
  }
}

// The others cannot confirm the suspicion, because they know the member at its new address.
TEST_F(FailureAfterLeave, AMemberThatMissedTheLeaveSoonDropsTheOldAddress) {
  constexpr std::size_t leaver = 1;
  constexpr std::size_t observer = 3;
  constexpr std::size_t successor = 4;
  const auto configure = [](std::size_t member, Config& config) {
    if (member == successor) config.name = World::name_of(leaver);
  };
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    world = std::make_unique<World>(seed, WorldOptions{.members = 5, .configure = configure});
    for (std::size_t member = 0; member < successor; ++member) {
      world->start(member);
      if (member > 0) world->join(member, 0);
    }
    world->run_for(20s);
    world->loop().set_group(World::endpoint_of(observer), 1);
    ASSERT_TRUE(leaves_within(leaver, 2s));
    world->lose_host(leaver);
    world->start(successor);
    world->join(successor, 0);
    world->run_for(2s);
    world->heal();
    EXPECT_TRUE(world->until([&] { return events(observer, Kind::dead, leaver) > 0; }, 8s)) << seed;
    EXPECT_EQ(events(0, Kind::dead, leaver), 0) << seed;
  }
}

}  // namespace
}  // namespace gossipod::sim
