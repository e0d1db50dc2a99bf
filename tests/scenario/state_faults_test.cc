// The guarantees of docs/state.md under faults, in virtual time.
#include <gossipod/limits.h>

#include <vector>

#include "scenario/state_fixture.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;

class StateFaults : public StateCluster {
 protected:
  void cut_off(std::size_t one, std::size_t other) {
    world->cut(one, other);
    world->cut(other, one);
  }
  void restart(std::size_t member) {
    world->restart(member);
    world->join(member, member == 0 ? 1 : 0);
  }
};

TEST_F(StateFaults, AMapEndsWithItsOwner) {
  start({.members = 4});
  set(2, "a", "1");
  set(3, "a", "1");
  ASSERT_TRUE(converges_within(1s));
  world->kill(3);
  world->leave(2);
  ASSERT_TRUE(world->until([&] { return world->sees(0, 3) == MemberState::dead; }, 10s));
  EXPECT_FALSE(read(0, 3));
  EXPECT_FALSE(read(0, 2));
  EXPECT_FALSE(read(2, 2));
  EXPECT_EQ(world->update_state(2, StateBatch{}.set("a", "2")).error().code, Errc::left);
  EXPECT_EQ(world->gauges(0).state_bytes, 0U);
}

TEST_F(StateFaults, ADeleteSurvivesAnOutageThatOutlastsTheLog) {
  start({.members = 3, .configure = [](std::size_t, Config& config) {
           config.probing_interval = config.indirect_ack_timeout = 20s;
         }});
  set(0, "doomed", "1");
  ASSERT_TRUE(converges_within(1s));
  world->split(2);
  write(0, StateBatch{}.erase("doomed"));
  for (int i = 0; i < 500; ++i) set(0, "key/" + std::to_string(i), "x");
  world->run_for(100ms);
  ASSERT_EQ(get(2, 0, "doomed"), "1");
  world->heal();
  EXPECT_TRUE(spreads_within(0, 1s));
  EXPECT_EQ(get(2, 0, "doomed"), std::nullopt);
}

TEST_F(StateFaults, AKeyThatIsSetAndErasedWithinOneUpdateLeavesNoTrace) {
  start({.members = 3});
  set(0, "first", "1");
  set(0, "brief", "1");
  write(0, StateBatch{}.erase("brief"));
  EXPECT_TRUE(spreads_within(0, 10ms));
  EXPECT_EQ(read(1, 0).value_or(State{}).size(), 1U);
}

TEST_F(StateFaults, AHealedPartitionBringsTheMapsBack) {
  start({.members = 6});
  for (std::size_t owner = 0; owner < 6; ++owner) fill(owner, 100);
  ASSERT_TRUE(converges_within(1s));
  world->split(3);
  world->run_for(3min);
  EXPECT_FALSE(read(0, 5));
  write(5, StateBatch{}.erase("key/1"));
  world->heal();
  EXPECT_TRUE(converges_within(2min));
}

TEST_F(StateFaults, AStaleReplicaCannotUndoADeleteAfterTheOwnerReturns) {
  // Member 2 detects nothing, and keeps its old copy.
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           if (member == 2) config.probing_interval = config.indirect_ack_timeout = 1h;
         }});
  fill(0, 100);
  ASSERT_TRUE(converges_within(1s));
  world->split(2);
  write(0, StateBatch{}.erase("key/1"));
  world->run_for(5s);
  cut_off(0, 1);
  ASSERT_TRUE(world->until([&] { return !read(1, 0); }, 2min));
  ASSERT_NE(get(2, 0, "key/1"), std::nullopt);

  // The owner is back by UDP only, so the only copy within reach is the stale one.
  world->heal();
  for (const std::size_t other : {1U, 2U}) {
    world->loop().cut_streams(world->address_of(other), world->address_of(0));
  }
  world->join(1, 2);
  world->run_for(2min);
  EXPECT_EQ(world->sees(1, 0), MemberState::alive);
  EXPECT_EQ(get(1, 0, "key/1"), std::nullopt);
  world->heal();
  EXPECT_TRUE(converges_within(2min));
}

TEST_F(StateFaults, OtherMembersRelayWhereTheOwnerIsUnreachable) {
  start({.members = 5});
  cut_off(0, 4);
  for (int i = 0; i < 5; ++i) {
    set(0, "key", std::to_string(i));
    EXPECT_TRUE(spreads_within(0, 3s));
  }
}

TEST_F(StateFaults, AMemberWithoutUdpReadsAndWritesOverTcp) {
  create({.members = 3});
  for (const std::size_t member : {0U, 1U}) world->start(member);
  world->join(1, 0);
  set(0, "a", "1");
  world->start(2);
  world->deafen(2);
  world->mute(2);
  set(2, "b", "2");
  world->join(2, 0);
  EXPECT_TRUE(converges_within(10s));
  set(0, "a", "3");
  set(2, "b", "4");
  EXPECT_TRUE(converges_within(10s));
}

TEST_F(StateFaults, WithoutTcpAMapArrivesAsSoonAsItFitsIntoAPacket) {
  start({.members = 2});
  world->loop().cut_streams(world->address_of(0), world->address_of(1));
  world->loop().cut_streams(world->address_of(1), world->address_of(0));
  set(0, "large", noise(5000));
  EXPECT_FALSE(spreads_within(0, 1s));
  write(0, StateBatch{}.erase("large").set("small", "1"));
  EXPECT_TRUE(spreads_within(0, 100ms));

  const std::uint64_t updates = total(Counter::state_updates_sent);
  set(0, "small", "2");
  EXPECT_TRUE(spreads_within(0, 100ms));
  world->run_for(10s);
  EXPECT_EQ(total(Counter::state_updates_sent), updates + 1);
}

TEST_F(StateFaults, WithoutTcpASmallMapReachesARestartedReaderAndOutlastsAnOutage) {
  start({.members = 2, .configure = [](std::size_t, Config& config) {
           config.probing_interval = config.indirect_ack_timeout = 20s;
         }});
  set(0, "key", "1");
  ASSERT_TRUE(converges_within(1s));
  world->restart(1);
  world->loop().reject_streams(world->address_of(1), world->address_of(0));
  world->join(0, 1);
  EXPECT_TRUE(converges_within(1s));

  world->deafen(1);
  set(0, "key", "2");
  world->run_for(5s);
  world->loop().heal(world->address_of(0), world->address_of(1));
  EXPECT_TRUE(converges_within(20s));
}

TEST_F(StateFaults, TwoGroupsWithoutUdpBetweenThemExchangeMapsOverTcp) {
  for (const bool from_the_start : {false, true}) {
    SCOPED_TRACE(from_the_start);
    create({.members = 4});
    for (std::size_t member = 0; member < 4; ++member) world->start(member);
    const auto block = [&] {
      for (const std::size_t one : {0U, 1U}) {
        for (const std::size_t other : {2U, 3U}) {
          world->loop().cut_datagrams(world->address_of(one), world->address_of(other));
          world->loop().cut_datagrams(world->address_of(other), world->address_of(one));
        }
      }
    };
    if (from_the_start) block();
    for (std::size_t member = 1; member < 4; ++member) world->join(member, 0);
    world->run_for(1min);
    block();
    set(0, "a", "1");
    set(3, "b", "2");
    EXPECT_TRUE(converges_within(10s));
  }
}

TEST_F(StateFaults, PullsThatTimeOutDoNotDelayThoseFromReachableMembers) {
  constexpr std::size_t members = 12;
  start({.members = members});
  for (std::size_t member = 2; member < members; ++member) {
    for (const std::size_t one : {0U, 1U}) {
      world->loop().cut_streams(world->address_of(one), world->address_of(member));
      world->loop().cut_streams(world->address_of(member), world->address_of(one));
    }
    set(member, "large", noise(5000));
  }
  world->run_for(1min);
  for (int round = 0; round < 10; ++round) {
    set(1, "large", noise(5000));
    world->run_for(1s);
    EXPECT_TRUE(checker.is_current(0, 1)) << round;
    world->run_for(2700ms);
  }

  world->heal();
  EXPECT_TRUE(converges_within(20s));
}

TEST_F(StateFaults, StallsDoNotHoldBackComparisonsOverTcp) {
  constexpr std::size_t members = 15;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    start({.members = members,
           .configure =
               [](std::size_t, Config& config) {
                 config.probing_interval = config.indirect_ack_timeout = 5s;
                 config.ack_timeout = 3s;
                 config.stream_timeout = 30s;
               }},
          seed);
    for (std::size_t member = 0; member < members; ++member) world->deafen(member);
    std::size_t step = 0;
    const auto run_with_stalls = [&] {
      if (world->runs(step % members)) world->stall(step % members, 2200ms);
      ++step;
      world->run_for(200ms);
    };
    while (step < 300) {
      if (step % 4 == 0) set(step % members, "key", std::to_string(step));
      run_with_stalls();
    }
    world->kill(members - 1);
    const TimePoint begin = world->now();
    while (!has_converged() && world->now() - begin < 45s) run_with_stalls();
    EXPECT_TRUE(has_converged()) << seed;
  }
}

TEST_F(StateFaults, TwoMembersFindEachOtherAmongManyWithoutTheFeature) {
  constexpr std::size_t members = 100;
  create({.members = members, .configure = [](std::size_t member, Config& config) {
            config.state = member % 50 == 49;
          }});
  world->start_all_joined();
  fill(49, 100);
  EXPECT_TRUE(world->until([&] { return get(99, 49, "key/1") && read(49, 99); }, 2s));
}

TEST_F(StateFaults, TwoMembersWithoutUdpBetweenThemFindEachOtherAmongManyWithoutTheFeature) {
  create({.members = 100, .configure = [](std::size_t member, Config& config) {
            config.state = member % 50 == 49;
          }});
  world->loop().cut_datagrams(world->address_of(49), world->address_of(99));
  world->loop().cut_datagrams(world->address_of(99), world->address_of(49));
  world->start_all_joined();
  EXPECT_TRUE(world->until([&] { return read(99, 49) && read(49, 99); }, 5s));
}

TEST_F(StateFaults, ALargeChangeCrossesAChainOfTcpLinks) {
  constexpr std::size_t members = 12;
  start({.members = members});
  for (std::size_t one = 0; one < members; ++one) {
    for (std::size_t other = 0; other < members; ++other) {
      if (one == other + 1 || other == one + 1 || one == other) continue;
      world->loop().cut_streams(world->address_of(one), world->address_of(other));
    }
  }
  for (int round = 0; round < 3; ++round) {
    set(0, "large", noise(5000));
    for (std::size_t reader = 1; reader < members; ++reader) {
      ASSERT_TRUE(world->until([&] { return checker.is_current(reader, 0); }, 30s + members * 2s))
          << reader;
    }
  }
}

TEST_F(StateFaults, DifferentMemberListsDoNotDelayARepair) {
  // Member 2 never admits member 3, so its digest always differs. It gets no datagrams either.
  create({.members = 4, .configure = [](std::size_t member, Config& config) {
            if (member == 2) config.members_max = 3;
          }});
  world->start_all_joined();
  world->deafen(2);
  world->run_for(2min);
  ASSERT_EQ(world->sees(2, 3), std::nullopt);
  for (int round = 0; round < 10; ++round) {
    set(0, "key", std::to_string(round));
    EXPECT_TRUE(world->until([&] { return checker.is_current(2, 0); }, 8s)) << round;
    world->run_for(67s);
  }
}

TEST_F(StateFaults, ARestartReplacesTheMapWhateverTheClockSays) {
  Duration ahead = std::chrono::years{50};
  start({.members = 4, .wall_clock = [&](std::size_t) { return ahead; }});
  for (const Duration step : {Duration{0}, Duration{-1h}, Duration{std::chrono::years{40}},
                              Duration{-std::chrono::years{80}}}) {
    set(3, "old", "1");
    ASSERT_TRUE(converges_within(1s));
    ahead += step;
    restart(3);
    set(3, "new", "1");
    EXPECT_TRUE(converges_within(1s));
    EXPECT_EQ(get(0, 3, "old"), std::nullopt);
    EXPECT_EQ(world->counter(3, Counter::state_refutations), step < 0s ? 1U : 0U);
  }
}

TEST_F(StateFaults, ADurableCounterNeedsNoRefutation) {
  std::uint64_t starts = 0;
  Duration ahead = std::chrono::years{50};
  start({.members = 3,
         .configure = [&](std::size_t, Config& config) { config.state_generation = ++starts; },
         .wall_clock = [&](std::size_t) { return ahead -= 1h; }});
  restart(2);
  set(2, "new", "1");
  EXPECT_TRUE(converges_within(1s));
  EXPECT_EQ(world->counter(2, Counter::state_refutations), 0U);
}

TEST_F(StateFaults, ARestartWithoutTheFeatureEndsTheMapAndALaterOneStartsANewOne) {
  bool feature = true;
  start({.members = 8,
         .configure = [&](std::size_t, Config& config) { config.state = feature; },
         .wall_clock =
             [&](std::size_t) { return Duration{1000h} - 2 * world->now().time_since_epoch(); }});
  set(7, "a", "1");
  ASSERT_TRUE(converges_within(1s));
  feature = false;
  restart(7);
  EXPECT_TRUE(world->until([&] { return has_spread(7, 7); }, 8s));
  world->run_for(30s);
  const std::uint64_t pulls = total(Counter::state_pulls);
  world->run_for(1min);
  EXPECT_LE(total(Counter::state_pulls) - pulls, 2U);
  feature = true;
  restart(7);
  set(7, "b", "2");
  EXPECT_TRUE(converges_within(3s));
}

TEST_F(StateFaults, ASecondProcessWithTheSameNameIsIgnored) {
  World twins{1,
              {.members = 4,
               .configure =
                   [](std::size_t member, Config& config) {
                     config.state = true;
                     if (member == 3) config.name = World::name_of(2);
                   },
               .wall_clock = [](std::size_t member) { return member * 1h; }}};
  twins.start_all_joined();
  ASSERT_TRUE(twins.update_state(2, StateBatch{}.set("who", "first")));
  ASSERT_TRUE(twins.update_state(3, StateBatch{}.set("who", "second")));
  for (int second = 0; second < 60; ++second) {
    twins.run_for(1s);
    EXPECT_EQ(twins.machine(0).state("m2").value_or(State{}).get("who"), "first");
  }
  EXPECT_EQ(twins.counter(2, Counter::state_refutations), 0U);
}

TEST_F(StateFaults, AMemberThatMovesKeepsItsMap) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           if (member != 2) return;
           config.advertise = config.bind;
           config.bind = Endpoint::from_ip("0.0.0.0", config.bind.port).value_or(Endpoint{});
         }});
  set(2, "a", "1");
  world->move(2, World::endpoint_of(9));
  world->run_for(5s);
  set(2, "a", "2");
  EXPECT_TRUE(converges_within(100ms));
}

TEST_F(StateFaults, AMapOverTheMemoryLimitIsAbsentUntilItFits) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           if (member == 2) config.state_bytes = 15'000;
         }});
  fill(0, 100);
  ASSERT_TRUE(converges_within(1s));
  const std::uint64_t received = world->counter(2, Counter::streams_received_bytes);
  fill(1, 100);
  world->run_for(100ms);
  set(1, "more", "x");
  world->run_for(100ms);
  EXPECT_FALSE(read(2, 1));
  EXPECT_EQ(world->counter(2, Counter::state_maps_refused), 1U);
  EXPECT_EQ(world->counter(2, Counter::streams_received_bytes), received);

  write(0, StateBatch{}.clear());
  EXPECT_TRUE(converges_within(100ms));
  fill(0, 100);
  world->run_for(100ms);
  EXPECT_FALSE(read(2, 0));
  fill(0, 100, 10);
  EXPECT_TRUE(converges_within(100ms));
}

}  // namespace
}  // namespace gossipod::sim
