// Proxies, firewalls and slow paths must not remove a member that is running.
#include <gtest/gtest.h>

#include "scenario/settled_cluster.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;

class HealthyMembers : public SettledCluster {
 protected:
  static constexpr std::uint64_t seeds = 9;

  void interrupt_proxy(std::size_t member, VirtualProxyState state, Duration time) {
    world->loop().set_proxy_state(World::endpoint_of(member), state);
    world->run_for(time);
    world->loop().set_proxy_state(World::endpoint_of(member), VirtualProxyState::running);
  }
  void expect_no_death() {
    world->run_for(1min);
    EXPECT_EQ(world->count(Kind::dead), 0U);
    EXPECT_TRUE(world->settled());
  }
};

TEST_F(HealthyMembers, SurviveTheRestartOfAProxyForBothProtocols) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 4}, seed, 4);
    world->deafen(1);
    interrupt_proxy(1, VirtualProxyState::stopped, 1s);
    world->heal();
    expect_no_death();
  }
}

TEST_F(HealthyMembers, SurviveThreeSecondsWithoutTheirSidecarAndWithoutUdp) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    for (const std::size_t members : {2U, 3U, 6U}) {
      for (const auto state : {VirtualProxyState::stopped, VirtualProxyState::frozen}) {
        start({.members = members}, seed, members);
        between_all(&VirtualLoop::cut_datagrams);
        world->run_for(10s);
        interrupt_proxy(1, state, 3s);
        expect_no_death();
      }
    }
  }
}

TEST_F(HealthyMembers, SurviveAPauseOfAlmostFiveSecondsBehindARejectingFirewall) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    for (const std::size_t members : {2U, 5U, 20U}) {
      start({.members = members}, seed);
      between_all(&VirtualLoop::reject_streams);
      world->stall(1, 4900ms);
      expect_no_death();
    }
  }
}

TEST_F(HealthyMembers, SurviveRoundTripsOfThreeSecondsAndAreSoonNotEvenSuspected) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 5}, seed);
    world->loop().set_delay(World::endpoint_of(1), 1700ms);
    expect_no_death();
    world->forget_heard();
    expect_no_death();
    EXPECT_EQ(world->count(Kind::suspect), 0U);
  }
}

// The delay may be the queue of a slow link, which further probes would keep full.
TEST_F(HealthyMembers, WithSlowRoundTripsGetFewTcpPingsAndPackets) {
  constexpr std::size_t members = 9;
  const auto streams_opened = [this] {
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < members; ++i) sum += world->counter(i, Counter::streams_opened);
    return sum;
  };
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = members}, seed);
    world->loop().set_delay(World::endpoint_of(1), 1500ms);
    world->run_for(1min);
    const std::uint64_t streams = streams_opened();
    const std::uint64_t packets = world->counter(1, Counter::packets_received);
    world->run_for(1min);
    EXPECT_LE(streams_opened() - streams, 90U) << seed;
    EXPECT_LE(world->counter(1, Counter::packets_received) - packets, 1000U) << seed;
  }
}

TEST_F(HealthyMembers, WithSlowRoundTripsSurviveTheLossOfUdpAndGetBroadcasts) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    for (const Duration one_way : {600ms, 1000ms, 1500ms}) {
      for (const std::size_t members : {2U, 3U, 8U}) {
        SCOPED_TRACE(testing::Message() << one_way << ", " << members << " members, seed " << seed);
        start({.members = members}, seed);
        world->loop().set_delay(World::endpoint_of(1), one_way);
        world->run_for(1min);
        world->forget_heard();
        between_all(&VirtualLoop::cut_datagrams);
        for (const std::size_t sender : {0U, 1U}) ASSERT_TRUE(world->broadcast(sender, "text"));
        const auto has_arrived = [&] { return world->received().size() == 2 * (members - 1); };
        EXPECT_TRUE(world->until(has_arrived, 24 * one_way));
        expect_no_death();
      }
    }
  }
}

// A TCP ping or a new connection then takes longer than stream_timeout.
TEST_F(HealthyMembers, WithRoundTripsOfSixSecondsSurviveTheLossOfUdpAndKeepTheirConnections) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    for (const std::size_t members : {2U, 3U, 8U}) {
      SCOPED_TRACE(testing::Message() << members << " members, seed " << seed);
      start({.members = members}, seed);
      world->loop().set_delay(World::endpoint_of(1), 3s);
      world->run_for(2min);
      world->forget_heard();
      between_all(&VirtualLoop::cut_datagrams);
      world->run_for(2min);
      for (const std::size_t sender : {0U, 1U}) ASSERT_TRUE(world->broadcast(sender, "text"));
      EXPECT_TRUE(world->until([&] { return world->received().size() == 2 * (members - 1); }, 30s));
      expect_no_death();
    }
  }
}

TEST_F(HealthyMembers, ThatJoinWithoutUdpOverASlowLinkAreRemovedAtMostOnce) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    for (const Duration one_way : {1500ms, 3000ms}) {
      SCOPED_TRACE(testing::Message() << one_way << ", seed " << seed);
      world = std::make_unique<World>(seed, WorldOptions{.members = 2});
      world->loop().set_delay(World::endpoint_of(1), one_way);
      between_all(&VirtualLoop::cut_datagrams);
      world->start(0);
      world->start(1);
      world->join(1, 0);
      world->run_for(3min);
      EXPECT_LE(events(0, Kind::dead, 1), 1);
      EXPECT_TRUE(world->settled());
    }
  }
}

// The TCP handshake that ends after the outage is late, but the member is not slow.
TEST_F(HealthyMembers, AnOutageDoesNotDelayTheVerdictOnAPausedMember) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 2}, seed);
    world->stall(1, 1min);
    world->split(1);
    world->run_for(3s);
    world->heal();
    EXPECT_LE(time_until_gone(1), 3s) << seed;
  }
}

TEST_F(HealthyMembers, WithSlowRoundTripsHaveTheirLeaveAcknowledged) {
  start({.members = 2});
  world->loop().set_delay(World::endpoint_of(1), 1500ms);
  world->run_for(1min);
  EXPECT_TRUE(leaves_within(1, 5s));
}

// Suspicions come in bursts, so their rate needs many runs.
TEST_F(HealthyMembers, WithSlowRoundTripsAreRarelySuspectedUnderLoss) {
  for (const Duration one_way : {750ms, 1500ms}) {
    std::size_t suspicions = 0;
    for (std::uint64_t seed = 1; seed <= 10 * seeds; ++seed) {
      start({.members = 5}, seed);
      world->loop().set_delay(World::endpoint_of(1), one_way);
      world->run_for(1min);
      world->forget_heard();
      world->set_weather({.loss_per_thousand = 200});
      world->run_for(1min);
      suspicions += world->count(Kind::suspect);
      EXPECT_EQ(world->count(Kind::dead), 0U);
    }
    EXPECT_LE(suspicions, 200U) << one_way;
  }
}

TEST_F(HealthyMembers, SlowRoundTripsDelayTheVerdictOnALostHostOnlyLittle) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 9}, seed);
    world->loop().set_delay(World::endpoint_of(1), 750ms);
    world->run_for(1min);
    world->lose_host(1);
    EXPECT_LE(time_until_gone(1), 5500ms + 2 * 1500ms) << seed;
  }
}

// At first nothing arrives for longer than witness_timeout, as from a lost host.
TEST_F(HealthyMembers, WithRoundTripsOfSixSecondsAreRemovedAtMostOnce) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 30}, seed);
    world->loop().set_delay(World::endpoint_of(1), 3s);
    world->run_for(3min);
    EXPECT_LE(events(0, Kind::dead, 1), 1);
    EXPECT_TRUE(world->settled());
  }
}

TEST_F(HealthyMembers, APauseDoesNotDelayTheNextVerdict) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 10}, seed);
    world->stall(1, 3s);
    world->run_for(5s);
    world->lose_host(1);
    EXPECT_LE(time_until_gone(1), 5500ms);
  }
}

// The host is lost before a ping can show that its late acks were due to a pause.
TEST_F(HealthyMembers, APauseIsNotDoubledLikeALastingRoundTrip) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 2}, seed);
    world->stall(1, 4500ms);
    world->run_for(4500ms);
    world->cut(0, 1);
    world->run_for(100ms);
    world->lose_host(1);
    EXPECT_LE(time_until_gone(1), 6s + 4500ms * 9 / 4) << seed;  // its patience and its timeout
  }
}

// The acks that a resumed process sends at once look like slow round trips.
TEST_F(HealthyMembers, LongPausesLeaveNoSlowRoundTripBehind) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 12,
           .configure = [](std::size_t, Config& config) { config.flap_damping = false; }},
          seed);
    for (int pauses = 0; pauses < 3; ++pauses) {
      world->stall(1, 12s);
      world->run_for(17s);
    }
    world->lose_host(1);
    EXPECT_LE(time_until_gone(1), 5500ms);
  }
}

TEST_F(HealthyMembers, AKillIsDetectedAtOnceOnlyWithoutAProxy) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start({.members = 10}, seed, 1);
    world->kill(5);
    EXPECT_LE(time_until_gone(5), 350ms);
    world->kill(0);
    const Duration behind_proxy = time_until_gone(0);
    EXPECT_GE(behind_proxy, 5s);
    EXPECT_LE(behind_proxy, 6s);
  }
}

}  // namespace
}  // namespace gossipod::sim
