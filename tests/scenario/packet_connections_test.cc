// Clusters whose packets use TCP connections: as their transport, or where UDP is blocked.
#include <algorithm>
#include <string>

#include "delivery.h"

namespace gossipod::sim {
namespace {

void use_tcp(std::size_t /*member*/, Config& config) {
  config.packet_transport = PacketTransport::tcp;
}

class PacketConnections : public Delivery {
 protected:
  std::uint64_t connections() {
    std::uint64_t sum = 0;
    for (std::size_t member = 0; member < world->size(); ++member) {
      if (world->runs(member)) sum += world->gauges(member).packet_connections;
    }
    return sum;
  }

  // Each member sends one message.
  void expect_delivery_within(Duration limit) {
    const std::size_t due = world->received().size() + world->size() * (world->size() - 1);
    for (std::size_t member = 0; member < world->size(); ++member) ASSERT_TRUE(send(member));
    EXPECT_TRUE(world->until([&] { return world->received().size() >= due; }, limit));
    expect_exactly_once();
  }

  void expect_fallback_and_return() {
    expect_delivery_within(2s);
    world->run_for(1min);
    EXPECT_GT(connections(), 0U);
    expect_delivery_within(50ms);
    world->heal();
    EXPECT_TRUE(world->until([&] { return connections() == 0; }, 15s));
    const std::uint64_t opened = total(Counter::packet_connections_opened);
    expect_delivery_within(50ms);
    world->run_for(1min);
    EXPECT_EQ(total(Counter::packet_connections_opened), opened);
    EXPECT_EQ(world->count(swim::Event::Kind::suspect), 0U);
  }

  // Member 1 crashes in each of nine clusters, at another phase of the probing interval.
  void expect_detection(const WorldOptions& options, void (World::*crash)(std::size_t),
                        Duration limit, void (*prepare)(World&) = nullptr) {
    Duration longest{};
    for (int seed = 1; seed <= 9; ++seed) {
      start(options, static_cast<std::uint64_t>(seed));
      if (prepare != nullptr) prepare(*world);
      world->run_for(30s + seed * 110ms);
      const TimePoint crashed = world->now();
      (world.get()->*crash)(1);
      ASSERT_TRUE(world->until([&] { return world->gone_everywhere(1); }, 1min));
      longest = std::max(longest, world->now() - crashed);
      EXPECT_EQ(world->false_positives(), 0U);
    }
    EXPECT_LE(longest / 1ms, limit / 1ms);
    RecordProperty("longest_ms", std::to_string(longest / 1ms));
  }
};

// --- The fallback

TEST_F(PacketConnections, AHealthyUdpClusterOpensNone) {
  start({.members = 10});
  send_at_rate(100, 30s, 10);
  world->kill(9);
  send_at_rate(100, 30s, 9);
  world->leave(8);
  world->run_for(1min);
  EXPECT_EQ(total(Counter::packet_connections_opened), 0U);
}

// TCP would hold up all packets behind each lost one.
TEST_F(PacketConnections, PacketLossIsNoReasonToLeaveUdp) {
  start({.members = 5});
  world->set_weather({.loss_per_thousand = 200});
  send_at_rate(50, 1min, 5);
  EXPECT_EQ(total(Counter::packet_connections_opened), 0U);
}

TEST_F(PacketConnections, ASmallMtuIsNoReasonToLeaveUdp) {
  start({.members = 2});
  world->limit_datagrams(1, 512);
  world->set_weather({50ms, 50ms});
  for (int i = 0; i < 5'000; ++i) ASSERT_TRUE(send(0, 410));
  world->run_for(30s);
  EXPECT_EQ(total(Counter::packet_connections_opened), 0U);
}

TEST_F(PacketConnections, AMemberThatReceivesNoUdpFallsBackAndReturns) {
  start({.members = 5});
  world->deafen(2);
  expect_fallback_and_return();
}

TEST_F(PacketConnections, AMemberThatSendsNoUdpFallsBackAndReturns) {
  start({.members = 5});
  world->mute(2);
  expect_fallback_and_return();
}

TEST_F(PacketConnections, AMemberWithoutUdpFallsBackAndReturns) {
  start({.members = 5});
  world->deafen(2);
  world->mute(2);
  expect_fallback_and_return();
}

TEST_F(PacketConnections, AMemberBehindAProxyFallsBackAndReturns) {
  start({.members = 5});
  for (std::size_t member = 0; member < 5; ++member) {
    world->put_behind_proxy(member, VirtualProxy::accept_and_close);
  }
  world->deafen(2);
  world->mute(2);
  expect_fallback_and_return();
}

// It would count the first byte of a packet connection or of a UDP trial as an unknown message.
TEST_F(PacketConnections, AnOlderReleaseGetsNoFraming) {
  start({.members = 4, .lacks_framing = [](std::size_t member) { return member == 2; }});
  world->deafen(2);
  send_at_rate(10, 1min, 4);
  world->heal();
  world->run_for(1min);
  EXPECT_EQ(total(Counter::packet_connections_opened), 0U);
  EXPECT_EQ(world->counter(2, Counter::stream_drop_malformed), 0U);
  EXPECT_EQ(world->counter(2, Counter::stream_drop_type), 0U);
  EXPECT_EQ(world->counter(2, Counter::drop_type), 0U);
  EXPECT_EQ(world->false_positives(), 0U);
}

TEST_F(PacketConnections, AHostFailureIsDetectedWithoutUdp) {
  expect_detection({.members = 10}, &World::lose_host, 6s, [](World& blocked) {
    for (std::size_t member = 0; member < blocked.size(); ++member) blocked.deafen(member);
  });
}

// --- The TCP transport

TEST_F(PacketConnections, EachPairKeepsOneConnection) {
  start({.members = 10, .configure = use_tcp});
  expect_delivery_within(50ms);
  world->run_for(10s);
  const std::uint64_t opened = total(Counter::packet_connections_opened);
  world->run_for(5min);
  EXPECT_EQ(connections(), 10U * 9);
  EXPECT_EQ(total(Counter::packet_connections_opened), opened);
  EXPECT_EQ(world->loop().tally().sent, 0U);
}

TEST_F(PacketConnections, ACrashIsDetectedOverTcp) {
  expect_detection({.members = 10, .configure = use_tcp}, &World::kill, 400ms);
}

TEST_F(PacketConnections, AHostFailureIsDetectedOverTcp) {
  expect_detection({.members = 10, .configure = use_tcp}, &World::lose_host, 6s);
}

TEST_F(PacketConnections, ACrashIsDetectedBehindSidecars) {
  expect_detection({.members = 10, .configure = use_tcp}, &World::kill, 7s, [](World& proxied) {
    for (std::size_t member = 0; member < proxied.size(); ++member) {
      proxied.put_behind_proxy(member, VirtualProxy::accept_and_ignore);
      proxied.loop().forget_flows(proxied.address_of(member), VirtualUnknownFlow::reset);
    }
  });
}

TEST_F(PacketConnections, APacketWaitsForTheNextAttemptAfterARefusal) {
  start({.members = 2, .configure = use_tcp});
  world->kill(1);
  world->run_for(10ms);  // member 0 pings it, and is refused
  world->start(1);
  world->send(0, 1, "once");
  world->run_for(200ms);
  EXPECT_EQ(world->received().size(), 1U);
}

TEST_F(PacketConnections, ARestartBehindASilentProxyIsReachedAtOnce) {
  start({.members = 3, .configure = use_tcp});
  world->put_behind_proxy(1, VirtualProxy::accept_and_ignore);
  world->kill(1);
  world->run_for(100ms);  // the proxy accepts the others' new connections
  world->start(1);
  world->join(1, 0);
  world->run_for(100ms);
  expect_delivery_within(500ms);
}

// With TLS, each attempt would take CPU time from hosts that are already short of it.
TEST_F(PacketConnections, AnOverloadedMemberDoesNotRedialAllOthers) {
  constexpr std::size_t members = 40;
  start({.members = members, .configure = use_tcp});
  expect_delivery_within(1s);
  world->run_for(5s);
  for (std::size_t member = 1; member < members; ++member) world->stall(member, 4500ms);
  std::uint64_t most = 0;
  for (int round = 0; round < 4; ++round) {
    world->stall(0, 1s);
    world->run_for(1s + 10ms);
    for (std::size_t member = 1; member < members; ++member) world->send(0, member, "x");
    world->run_for(10ms);
    most = std::max(most, world->gauges(0).packet_connections);
  }
  EXPECT_LE(most, members + members / 4);
  EXPECT_TRUE(world->until([&] { return world->settled(); }, 5s));
}

TEST_F(PacketConnections, APoolSmallerThanTheClusterLosesNothing) {
  start({.members = 30, .configure = use_tcp, .connections_max = 8});
  for (std::size_t round = 0; round < 10; ++round) {
    ASSERT_TRUE(send(round));
    const std::size_t due = (round + 1) * 29;
    EXPECT_TRUE(world->until([&] { return world->received().size() == due; }, 1s));
  }
  expect_delivery_within(5s);
  world->run_for(2min);
  for (std::size_t member = 0; member < 30; ++member) {
    EXPECT_LE(world->gauges(member).packet_connections, 8U);
  }
  EXPECT_GT(total(Counter::packet_connections_evicted), 0U);
  EXPECT_EQ(world->count(swim::Event::Kind::suspect), 0U);
}

}  // namespace
}  // namespace gossipod::sim
