// Config::return_damping: a process that keeps failing is reported as back only once it is stable.
#include <gtest/gtest.h>

#include "scenario/settled_cluster.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;

class ReturnDamping : public SettledCluster {
 protected:
  void start_damped(std::size_t members = 5, std::uint64_t seed = 1) {
    start({.members = members,
           .configure =
               [](std::size_t, Config& config) {
                 config.return_damping = 1min;
                 config.flap_damping = false;
                 config.state = true;
               },
           .on_state =
               [this](std::size_t member, const swim::StateUpdate& update) {
                 if (member == 0 && update.who->name() == "m1") has_map = update.map.has_value();
               }},
          seed);
  }
  void flap(int times) {
    for (int i = 0; i < times; ++i) {
      cut_off(1, 10s);
      world->run_for(10s);
    }
  }

  bool has_map = false;  // according to the updates that m0 got about m1
};

TEST_F(ReturnDamping, TurnsFlapDampingOffUnlessThatIsSet) {
  ConfigBuilder builder;
  builder.with_name("a").with_return_damping(1min);
  EXPECT_FALSE(builder.build()->flap_damping);
  EXPECT_TRUE(builder.with_flap_damping(true).build()->flap_damping);
}

TEST_F(ReturnDamping, AFirstFailureCostsNothing) {
  start_damped();
  cut_off(1, 10s);
  EXPECT_TRUE(settles_within(3s));
}

TEST_F(ReturnDamping, RepeatedFailuresAreOneFailureUntilTheMemberIsStable) {
  start_damped();
  flap(10);
  EXPECT_EQ(events(0, Kind::dead, 1), 2);
  EXPECT_EQ(events(0, Kind::join, 1), 1);
  EXPECT_EQ(world->gauges(0).members_alive, 4U);
  world->run_for(45s);
  EXPECT_EQ(world->sees(0, 1), MemberState::dead);
  EXPECT_TRUE(settles_within(10s));
  EXPECT_EQ(events(0, Kind::join, 1), 2);
}

TEST_F(ReturnDamping, AppliesToBothHalvesOfAPartition) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    start_damped(4, seed);
    for (int partitions = 0; partitions < 2; ++partitions) {
      world->split(2);
      world->run_for(18s);
      world->heal();
      world->run_for(3s);
    }
    for (std::size_t member = 0; member < 4; ++member) {
      EXPECT_EQ(world->gauges(member).members_alive, 2U) << seed;
    }
  }
}

TEST_F(ReturnDamping, NoVerdictIsDelayed) {
  start_damped();
  flap(3);
  ASSERT_TRUE(settles_within(1min));
  world->lose_host(1);
  EXPECT_LE(time_until_gone(1), 5500ms);
}

TEST_F(ReturnDamping, ANewProcessIsReportedAtOnce) {
  for (const bool has_udp : {true, false}) {
    for (const bool was_hidden : {true, false}) {
      start_damped();
      flap(3);
      if (!was_hidden) cut_off(1, 10s);
      if (!has_udp) world->deafen(1);
      world->restart(1);
      for (const std::size_t seed : {0U, 2U, 3U, 4U}) world->join(1, seed);
      EXPECT_TRUE(settles_within(has_udp ? 3s : 40s)) << has_udp << was_hidden;
    }
  }
}

TEST_F(ReturnDamping, AnIsolatedNodeHidesNobody) {
  for (const std::size_t members : {2U, 3U, 5U}) {
    start_damped(members);
    for (int i = 0; i < 3; ++i) {
      cut_off(1, 40s);
      world->run_for(10s);
      EXPECT_EQ(world->gauges(1).members_alive, members);
    }
  }
}

TEST_F(ReturnDamping, MessagesFlowButStateAppearsWithTheReturn) {
  start_damped();
  ASSERT_TRUE(world->update_state(1, StateBatch{}.set("key", "value")));
  flap(3);
  ASSERT_EQ(world->sees(0, 1), MemberState::dead);
  EXPECT_FALSE(has_map);
  EXPECT_FALSE(world->machine(0).state("m1"));
  ASSERT_TRUE(world->broadcast(0, "to all"));
  ASSERT_TRUE(world->broadcast(1, "from the hidden member"));
  world->run_for(1s);
  EXPECT_EQ(world->received().size(), 8U);

  ASSERT_TRUE(settles_within(1min));
  EXPECT_TRUE(has_map);
  EXPECT_EQ(world->machine(0).state("m1").value_or(State{}).get("key"), "value");
}

}  // namespace
}  // namespace gossipod::sim
