// Lost members: removal stops reconnect attempts, and a reconnect verifies the peer's name before
// it starts a push-pull.
#include <gtest/gtest.h>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

// The node knows b, c and d, and b has failed.
class LostMembersTest : public testing::Test {
 protected:
  static Config config() {
    Config config = default_config();
    config.probing_interval = 24h * 365;
    return config;
  }
  void SetUp() override {
    for (std::uint8_t i = 2; i <= 4; ++i) {
      bench.hear_alive(std::string(1, static_cast<char>('a' + i - 1)), i, 1);
    }
    bench.hear_dead("b", 1, "c");
    drain();
    bench.story();
  }
  void drain() {
    for (int i = 0; i < 20; ++i) bench.provoke();
  }
  // Waits until b is reaped and remains only on the reconnect list.
  void forget_b() {
    calls();
    drain();
    ASSERT_EQ(bench.belief("b"), "none");
  }
  std::size_t leaves_sent() {
    std::size_t count = 0;
    for (const auto& packet : bench.provoke()) {
      const auto* dead = packet->first<wire::Dead>();
      count += dead != nullptr && dead->node == "b" && dead->from == "b" ? 1 : 0;
    }
    return count;
  }
  // Counts the connections opened in ten minutes, refusing each.
  std::size_t calls() {
    const Error refused{Errc::connection_failed, {}, "refused"};
    std::size_t count = 0;
    for (int i = 0; i < 60; ++i) {
      bench.pass(10s);
      for (const StreamOrder& order : bench.streams()) {
        if (order.kind != StreamOrder::Kind::open) continue;
        ++count;
        bench.node.on_stream_closed(bench.now, order.stream, &refused);
      }
    }
    return count;
  }
  // The next stream it opens.
  StreamId called() {
    for (int i = 0; i < 60; ++i) {
      bench.pass(1s);
      for (const StreamOrder& order : bench.streams()) {
        if (order.kind != StreamOrder::Kind::open) continue;
        EXPECT_EQ(order.peer.endpoint, endpoint_of(2));
        bench.node.on_stream_opened(bench.now, order.stream);
        return order.stream;
      }
    }
    ADD_FAILURE() << "nobody was called";
    return {};
  }
  MachineBench bench{config()};
};

TEST_F(LostMembersTest, RemovingADeadMemberIsGossiped) {
  bench.node.remove(bench.now, 1, "b");
  EXPECT_EQ(bench.belief("b"), "left/1");
  EXPECT_EQ(leaves_sent(), 1u);
  EXPECT_EQ(calls(), 0u);
}

TEST_F(LostMembersTest, RemovingAReapedMemberIsGossiped) {
  forget_b();
  bench.node.remove(bench.now, 1, "b");
  bench.collect();
  ASSERT_EQ(bench.events.size(), 1u);
  EXPECT_FALSE(bench.events[0].error);
  EXPECT_EQ(leaves_sent(), 1u);
  EXPECT_EQ(calls(), 0u);
  bench.events.clear();
  bench.node.remove(bench.now, 2, "b");
  bench.collect();
  ASSERT_EQ(bench.events.size(), 1u);
  EXPECT_EQ(bench.events[0].error->code, Errc::unknown_member);
}

TEST_F(LostMembersTest, AReceivedRemovalStopsReconnectsAndIsForwardedOnce) {
  bench.hear_dead("b", 1, "b");
  EXPECT_EQ(bench.story(), "");
  EXPECT_EQ(leaves_sent(), 1u);
  drain();
  bench.hear_dead("b", 1, "b");
  EXPECT_EQ(leaves_sent(), 0u);
  EXPECT_EQ(calls(), 0u);
}

TEST_F(LostMembersTest, AReceivedRemovalAppliesToAReapedMember) {
  forget_b();
  bench.hear_dead("b", 1, "b");
  EXPECT_EQ(bench.story(), "");
  EXPECT_EQ(leaves_sent(), 1u);
  EXPECT_EQ(calls(), 0u);
}

TEST_F(LostMembersTest, AStaleLeaveIsIgnored) {
  bench.hear_alive("b", 2, 5);
  bench.hear_dead("b", 5, "c");
  drain();
  bench.hear_dead("b", 1, "b");
  EXPECT_EQ(bench.belief("b"), "dead/5");
  forget_b();
  bench.hear_dead("b", 1, "b");
  EXPECT_EQ(bench.belief("b"), "none");
  EXPECT_GT(calls(), 0u);
}

TEST_F(LostMembersTest, AMatchingAckStartsAPushPull) {
  const StreamId greeting = called();
  const auto orders = bench.streams();
  ASSERT_EQ(orders.size(), 1u);
  wire::Reader reader{Bytes{*orders[0].bytes}.subspan(1)};  // after the type byte
  wire::Ping ping;
  ASSERT_TRUE(wire::decode(reader, ping));
  EXPECT_EQ(ping.node, "b");
  const wire::StreamMessage ack{wire::Ack{.sequence = ping.sequence, .payload = {}}};
  bench.node.on_stream_message(bench.now, greeting, endpoint_of(2), ack);
  std::size_t opened = 0;
  for (const StreamOrder& order : bench.streams()) {
    if (order.kind != StreamOrder::Kind::open) continue;
    ++opened;
    EXPECT_EQ(order.peer.endpoint, endpoint_of(2));
  }
  EXPECT_EQ(opened, 1u);
  EXPECT_EQ(bench.counters[Counter::push_pulls], 1u);
}

TEST_F(LostMembersTest, AnotherNodeAtTheAddressGetsNoPushPull) {
  const StreamId greeting = called();
  bench.streams();
  bench.node.on_stream_closed(bench.now, greeting, nullptr);
  EXPECT_TRUE(bench.streams().empty());
  EXPECT_EQ(bench.counters[Counter::push_pulls], 0u);
  EXPECT_EQ(bench.counters[Counter::push_pulls_failed], 1u);
}

}  // namespace
}  // namespace gossipod::swim::test
