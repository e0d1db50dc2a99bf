// When a join counts as successful, and when operations complete if no peers remain.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "unit/swim/machine_bench.h"
#include "unit/swim/said.h"

namespace gossipod::swim::test {
namespace {

// Node a is alone at address 1. Members in responses have addresses from 20 up.
class MembershipTest : public testing::Test {
 protected:
  static Config config() {
    Config config = default_config();
    config.probing_interval = 24h * 365;
    config.stream_timeout = 5s;
    config.gossip_interval = 200ms;
    return config;
  }
  // Waits for the next outgoing connection and opens it.
  StreamId next_connection(Duration within = 10s) {
    for (const TimePoint end = bench.now + within; bench.now <= end; bench.pass(50ms)) {
      for (const StreamOrder& order : bench.streams()) {
        if (order.kind != StreamOrder::Kind::open) continue;
        bench.node.on_stream_opened(bench.now, order.stream);
        for (const StreamOrder& written : bench.streams()) request = written.bytes;
        return order.stream;
      }
    }
    return StreamId{StreamId::incoming_bit};
  }
  void join(OperationId operation) {
    bench.story();
    bench.node.join(bench.now, operation, {endpoint_of(20), {}});
  }
  std::optional<Event> outcome() {
    bench.collect();
    for (const Event& event : bench.events) {
      if (event.kind == Event::Kind::done) return event;
    }
    return std::nullopt;
  }
  Errc code() {
    const auto event = outcome();
    return event && event->error ? event->error->code : Errc{};
  }
  MachineBench bench{config()};
  SharedBytes request;
};

TEST_F(MembershipTest, AJoinWithATakenNameFailsAndMergesNothing) {
  join(3);
  const TimePoint start = bench.now;
  while (!outcome()) {
    hear(bench, next_connection(), encode(false, {{"b"}, {"a"}}));
    bench.answer_pings();
  }
  EXPECT_EQ(code(), Errc::name_taken);
  EXPECT_GE(bench.now - start, 1s);  // a leave message might have been in flight
  EXPECT_LE(bench.now - start, 2s);
  EXPECT_NE(outcome()->error->detail.find("10.0.0.21:7946"), std::string::npos);
  EXPECT_EQ(bench.belief("b"), "none");
  EXPECT_EQ(bench.belief("a"), "alive/1");

  // The seed is retried until the name is free.
  hear(bench, next_connection(), encode(false, {{"b"}, {"a"}}));
  EXPECT_EQ(bench.belief("b"), "none");
  hear(bench, next_connection(), encode(false, {{"b"}}));
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(MembershipTest, AJoinWaitsThreeMinutesForASilentMembersName) {
  join(3);
  const TimePoint start = bench.now;
  while (!outcome()) hear(bench, next_connection(), encode(false, {{"b"}, {"a"}}));
  EXPECT_EQ(code(), Errc::name_taken);
  EXPECT_GE(bench.now - start, 3min);
  EXPECT_LE(bench.now - start, 3min + 2s);
  EXPECT_EQ(bench.belief("b"), "none");
}

TEST_F(MembershipTest, AJoinWaitsForADeadMembersName) {
  join(3);
  for (const MemberState state : {MemberState::suspect, MemberState::dead}) {
    hear(bench, next_connection(), encode(false, {{"b"}, {"a", state, 7}}));
    EXPECT_FALSE(outcome());
    EXPECT_EQ(bench.belief("a"), "alive/8");  // newer than the old entry
  }
  hear(bench, next_connection(), encode(false, {{"b"}}));
  ASSERT_TRUE(outcome());
  EXPECT_FALSE(outcome()->error);
}

TEST_F(MembershipTest, TheNameOfALeftMemberIsFree) {
  join(3);
  hear(bench, next_connection(), encode(false, {{"b"}, {"a", MemberState::left, 7}}));
  ASSERT_TRUE(outcome());
  EXPECT_FALSE(outcome()->error);
}

TEST_F(MembershipTest, JoiningOnlyItselfFails) {
  join(3);
  const StreamId stream = next_connection();
  ASSERT_NE(request, nullptr);
  hear(bench, stream, *request);
  EXPECT_EQ(code(), Errc::no_seed_answered);
  EXPECT_EQ(outcome()->error->detail, "that is this node's own address");
}

TEST_F(MembershipTest, JoinFailsAfterLeave) {
  bench.node.leave(bench.now, 1);
  bench.events.clear();
  join(3);
  EXPECT_EQ(code(), Errc::left);
}

TEST_F(MembershipTest, ALeaveIsSentOnceIfAllMembersLeave) {
  bench.hear_alive("b", 2, 1);
  bench.hear_alive("c", 3, 1);
  for (int i = 0; i < 20; ++i) bench.provoke();
  bench.story();
  bench.node.leave(bench.now, 1);
  bench.hear_dead("b", 1, "b");
  bench.hear_dead("c", 1, "c");
  bench.sent();
  EXPECT_FALSE(outcome());
  bench.pass(200ms);
  EXPECT_TRUE(outcome());
  std::size_t leaves = 0;
  for (const auto& packet : bench.sent()) {
    const auto* dead = packet->first<wire::Dead>();
    leaves += dead != nullptr && dead->node == "a" ? 1 : 0;
  }
  EXPECT_EQ(leaves, 2u);
}

TEST_F(MembershipTest, SetMetadataCompletesWhenNoPeersRemain) {
  bench.hear_alive("b", 2, 1);
  bench.node.set_metadata(bench.now, 1, "new");
  EXPECT_FALSE(outcome());
  bench.hear_dead("b", 1, "b");
  ASSERT_TRUE(outcome());
  EXPECT_FALSE(outcome()->error);
}

TEST(DeferredRejoinsTest, ARejoinAtANewAddressIsAppliedAfterTheReclaimTime) {
  Config config = default_config();
  config.probing_interval = 24h * 365;
  config.dead_reclaim_time = 1s;
  MachineBench bench{config};
  bench.hear_alive("b", 2, 3);
  bench.hear_dead("b", 3, "c");
  bench.story();
  bench.hear_alive("b", 77, 3);  // its initial incarnation is not newer
  bench.hear_alive("b", 77, 4);
  EXPECT_EQ(bench.belief("b"), "dead/3");
  bench.pass(999ms);
  EXPECT_EQ(bench.belief("b"), "dead/3");
  bench.pass(2ms);
  EXPECT_EQ(bench.belief("b"), "alive/4");
  EXPECT_EQ(bench.node.member(*bench.node.find("b")).identity->endpoint(), endpoint_of(77));
  EXPECT_EQ(bench.story(), "join b");
}

}  // namespace
}  // namespace gossipod::swim::test
