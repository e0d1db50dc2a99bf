// The pings that ask whether a member has multicast.
#include <gtest/gtest.h>

#include <algorithm>

#include "swim/multicast/addressed_token.h"
#include "unit/swim/machine_bench.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim::test {
namespace {

// Returns what a relay reports after the target's ack, or -1 if it sends nothing.
int relayed_support(wire::Ack ack, bool eager_relay = true) {
  Config config = product_config();
  config.eager_gossip = eager_relay;
  MachineBench relay{config};
  const Endpoint target = endpoint_of(2);
  relay.hear(wire::IndirectPing{
      .target = target.address(), .port = target.port, .node = "b", .asks_support = 1});
  for (const auto& packet : relay.sent()) {
    if (const auto* ping = packet->first<wire::Ping>()) ack.sequence = ping->sequence;
  }
  relay.hear(ack, target);
  for (const auto& packet : relay.sent()) {
    if (const auto* relayed = packet->first<wire::Ack>()) return relayed->multicast;
  }
  return -1;
}

TEST(SupportCheck, ARelayReportsOnlyWhatTheAckProves) {
  EXPECT_EQ(relayed_support({}), 2) << "memberlist";
  EXPECT_EQ(relayed_support({.uptime = 1}), 2) << "eager_gossip is off";
  EXPECT_EQ(relayed_support({.uptime = 1}, false), 0) << "a relay without multicast does not ask";
  EXPECT_EQ(relayed_support({.uptime = 1, .multicast = 1}), 1);
}

class SilentMembers : public testing::Test {
 protected:
  static Config without_probes() {
    Config config = default_config();
    config.gossip_interval = 200ms;
    config.probing_interval = 24h;
    return config;
  }
  void broadcast_to(std::uint8_t members) {
    for (std::uint8_t last = 2; last < 2 + members; ++last) {
      bench.hear_alive(std::to_string(last), last, 1);
    }
    ASSERT_TRUE(bench.node.try_broadcast(bench.now, as_bytes("x")));
  }
  std::ptrdiff_t connections_in(Duration span) {
    bench.pass(span);
    return std::ranges::count(bench.streams(), StreamOrder::Kind::open, &StreamOrder::kind);
  }
  // Acknowledges the frames that are meant for member 2.
  void acknowledge(const Sent& packet) {
    const auto* const nack = packet.first<wire::Nack>();
    const auto frame = wire::decode_frame(nack != nullptr ? nack->frame : Bytes{});
    const auto* const data = frame ? std::get_if<wire::DataFrame>(&*frame) : nullptr;
    if (data == nullptr || packet.to != endpoint_of(2)) return;
    std::array<std::uint8_t, 200> datagram{};
    wire::FrameWriter out{datagram, std::nullopt};
    out.write(wire::AckFrame{.addressed = true,
                             .session = data->session,
                             .token = ack_token(data->token, "2"),
                             .serial = data->serial,
                             .time_ms = data->time_ms,
                             .next = 1});
    wire::Reader in{Bytes{datagram}.first(out.finish()).subspan(1)};
    wire::Nack ack;
    ASSERT_TRUE(wire::decode(in, ack));
    bench.hear(ack, packet.to);
  }

  MachineBench bench{without_probes()};
};

TEST_F(SilentMembers, CostFewConnections) {
  broadcast_to(100);
  const auto at_first = connections_in(1s);
  EXPECT_GT(at_first, 0);
  EXPECT_LE(at_first, 16 + 20);
  bench.pass(5min);
  bench.streams();
  EXPECT_EQ(connections_in(1min), 0);
}

TEST_F(SilentMembers, AreAskedAgainOnlyAfterANewMessage) {
  const auto count_queries = [this](Duration span) {
    return std::ranges::count_if(bench.live(span, /*compares=*/false),
                                 [](const std::unique_ptr<Sent>& packet) {
                                   const auto* const ping = packet->first<wire::Ping>();
                                   return ping != nullptr && ping->uptime == 2;
                                 });
  };
  broadcast_to(1);
  EXPECT_EQ(count_queries(1min), 1);
  ASSERT_TRUE(bench.node.try_broadcast(bench.now, as_bytes("y")));
  EXPECT_EQ(count_queries(500ms), 1);
  EXPECT_EQ(count_queries(1min), 0);
  EXPECT_EQ(connections_in(0s), 0);
}

TEST_F(SilentMembers, CostASteadySenderOnePingEachInTwoSeconds) {
  broadcast_to(200);
  bench.live(2min, /*compares=*/false);
  std::size_t packets = 0;
  for (int step = 0; step < 100; ++step) {
    ASSERT_TRUE(bench.node.try_broadcast(bench.now, as_bytes("y")));
    packets += bench.live(100ms, /*compares=*/false).size();
  }
  EXPECT_GE(packets, 5 * 200U);
  EXPECT_LE(packets, 8 * 200U) << "including gossip and one frame each";
}

TEST_F(SilentMembers, GetQuickRetriesAndOweALeaveOnlyTheMessagesSinceTheirAnswer) {
  broadcast_to(1);
  bench.live(1min, /*compares=*/false);
  ASSERT_TRUE(bench.node.try_broadcast(bench.now, as_bytes("y")));
  bench.pass(2s);
  const auto is_ping = [](const std::unique_ptr<Sent>& packet) {
    return packet->first<wire::Ping>() != nullptr;
  };
  EXPECT_GE(std::ranges::count_if(bench.sent(), is_ping), 10);
  bench.node.leave(bench.now, 1);
  bench.pass(1s);
  EXPECT_EQ(bench.node.leave_obstacle(), "member 2 has not acknowledged 1 message");
}

TEST_F(SilentMembers, AreNotMistakenForTheirRelayBehindNat) {
  broadcast_to(2);
  const Endpoint translated = endpoint_of(99);
  bool relayed = false;
  for (int step = 0; step < 500 && !relayed; ++step) {
    bench.pass(10ms);
    for (const auto& packet : bench.sent()) {
      acknowledge(*packet);
      if (const auto* request = packet->first<wire::IndirectPing>()) {
        bench.hear(wire::Ack{.sequence = request->sequence}, translated);
        relayed = true;
      }
    }
  }
  ASSERT_TRUE(relayed);
  bench.hear(wire::User{.payload = as_bytes("from the relay")}, translated);
  bench.collect();
  ASSERT_EQ(bench.events.back().kind, Event::Kind::message);
  EXPECT_NE(bench.events.back().sender_name, "3");
}

}  // namespace
}  // namespace gossipod::swim::test
