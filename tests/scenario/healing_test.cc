// A cluster becomes whole again quickly, and without events about members that were never away.
#include <gtest/gtest.h>

#include "scenario/settled_cluster.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;

class Healing : public SettledCluster {
 protected:
  void expect_quiet_healing_after_removals(Duration until_healing) {
    world->split(3);
    world->run_for(40s);
    for (std::size_t member = 0; member < 3; ++member) {
      world->remove(1, member + 3);
      world->remove(4, member);
    }
    world->run_for(until_healing);
    for (std::size_t member = 3; member < 6; ++member) {
      world->loop().set_group(World::endpoint_of(member), 0);
    }
    EXPECT_TRUE(settles_within(3min));
    for (const Heard& heard : world->heard()) {
      const std::size_t about = std::stoul(heard.about.substr(1));
      EXPECT_TRUE(about == heard.by || (about < 3) != (heard.by < 3))
          << "m" << heard.by << " reports " << heard.about << ", kind "
          << static_cast<int>(heard.kind);
    }
  }
};

TEST_F(Healing, RemovalsOnTheOtherSideCauseNoEvent) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    for (const Duration until_healing : {100ms, 10'000ms, 120'000ms}) {
      start({.members = 6}, seed);
      expect_quiet_healing_after_removals(until_healing);
    }
  }
}

TEST_F(Healing, RemovalsOnTheOtherSideCauseNoEventBehindNat) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    for (const Duration until_healing : {100ms, 10'000ms}) {
      start_behind_nat(6, seed);
      expect_quiet_healing_after_removals(until_healing);
    }
  }
}

TEST_F(Healing, RemovalsOnTheOtherSideCauseNoEventWithoutUdp) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    start({.members = 6}, seed);
    between_all(&VirtualLoop::cut_datagrams);
    expect_quiet_healing_after_removals(1s);
  }
}

TEST_F(Healing, AJoinMergesSidesThatHaveRemovedEachOther) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    for (const std::size_t side : {1U, 3U}) {
      start({.members = 2 * side}, seed);
      world->split(side);
      world->run_for(10s);
      for (std::size_t index = 0; index < side; ++index) {
        world->remove(0, side + index);
        world->remove(side, index);
      }
      world->run_for(3s);
      world->heal();
      world->join(side, 0);
      EXPECT_TRUE(settles_within(1s)) << "seed " << seed << ", sides of " << side;
    }
  }
}

TEST_F(Healing, AMemberThatWasPausedDoesNotBringBackForgottenMembers) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    for (const bool is_cut_off : {false, true}) {
      start({.members = 5}, seed);
      world->stall(1, 90s);
      world->loop().set_group(World::endpoint_of(1), is_cut_off ? 1 : 0);
      world->run_for(1s);
      if (seed % 2 == 0) world->set_metadata(3, "waits in the socket of m1");
      world->run_for(1s);
      ASSERT_TRUE(leaves_within(3, 15s));
      world->kill(3);
      world->kill(4);
      ASSERT_TRUE(world->until([&] { return !world->sees(0, 4) && !world->sees(2, 4); }, 80s));
      world->loop().set_group(World::endpoint_of(1), 0);
      EXPECT_TRUE(settles_within(3min));
      for (const std::size_t by : {0U, 2U}) {
        EXPECT_EQ(events(by, Kind::join, 3) + events(by, Kind::join, 4), 0)
            << "seed " << seed << ", cut off: " << is_cut_off;
      }
    }
  }
}

TEST_F(Healing, ALeaveThatWaitedDuringAPauseDoesNotRemoveTheNextProcess) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    start({.members = 5}, seed);
    world->stall(1, 2min);
    ASSERT_TRUE(leaves_within(3, 15s));
    world->kill(3);
    ASSERT_TRUE(world->until([&] { return !world->sees(0, 3) && !world->sees(2, 3); }, 80s));
    world->start(3);
    world->join(3, 0);
    world->run_for(2min);
    EXPECT_TRUE(settles_within(1min));
    for (const std::size_t by : {0U, 2U, 4U}) EXPECT_EQ(events(by, Kind::leave, 3), 1) << seed;
  }
}

// It has the address and the incarnation of the process that left.
TEST_F(Healing, AForgottenMemberThatHasRejoinedOnTheOtherSideIsFound) {
  for (const bool has_udp : {true, false}) {
    start({.members = 6});
    world->remove(0, 5);
    world->kill(5);
    world->run_for(2min);
    if (!has_udp) between_all(&VirtualLoop::cut_datagrams);
    world->split(3);
    world->run_for(3min);
    world->start(5);
    world->join(5, 4);
    world->run_for(1min);
    ASSERT_FALSE(world->sees(0, 5));
    for (std::size_t member = 3; member < 6; ++member) {
      world->loop().set_group(World::endpoint_of(member), 0);
    }
    EXPECT_TRUE(settles_within(has_udp ? 35s : 2min)) << has_udp;
  }
}

// The others do not retry it as a seed.
TEST_F(Healing, ARestartedMemberWithoutSeedsKnowsTheClusterWithinThreeSeconds) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    for (const std::size_t members : {2U, 6U, 40U}) {
      for (const Duration downtime : {0s, 2s, 20s}) {
        start({.members = members}, seed);
        world->kill(1);
        world->run_for(downtime);
        world->start(1);
        EXPECT_TRUE(settles_within(3s)) << seed << ", " << members << " members";
      }
    }
  }
}

// The pings that reach it come from addresses at which nobody accepts connections.
TEST_F(Healing, ARestartedMemberWithoutSeedsAlsoFindsMembersBehindNat) {
  for (std::uint64_t seed = 1; seed <= 9; ++seed) {
    for (const std::size_t members : {2U, 6U, 40U}) {
      for (const Duration age : {0s, 120s}) {
        start_behind_nat(members, seed);
        world->run_for(age);
        world->restart(1);
        EXPECT_TRUE(settles_within(3s)) << seed << ", " << members << " members";
      }
    }
  }
}

TEST_F(Healing, AMemberThatHasLeftStaysAloneAfterARestart) {
  start({.members = 6});
  ASSERT_TRUE(leaves_within(1, 10s));
  world->restart(1);
  world->run_for(2min);
  EXPECT_FALSE(world->sees(1, 0));
}

TEST_F(Healing, ARepeatedConflictIsReportedOnce) {
  World namesakes{1, {.members = 3, .configure = [](std::size_t member, Config& config) {
                        if (member == 2) config.name = "m1";
                      }}};
  namesakes.start_all_joined();
  namesakes.run_for(30min);
  EXPECT_GT(namesakes.counter(0, Counter::conflicts), 10U);
  EXPECT_EQ(std::ranges::count_if(
                namesakes.heard(),
                [](const Heard& heard) { return heard.by == 0 && heard.kind == Kind::conflict; }),
            1);
}

}  // namespace
}  // namespace gossipod::sim
