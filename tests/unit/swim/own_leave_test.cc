// A member's own leave applies at once. A leave that may be a removal can wait for a refutation.
#include <gtest/gtest.h>

#include <optional>
#include <set>
#include <string>
#include <variant>

#include "unit/swim/machine_bench.h"
#include "unit/swim/said.h"

namespace gossipod::swim::test {
namespace {

class OwnLeave : public testing::Test {
 protected:
  // Member c is missing, so a datagram from an unknown address may have crossed a partition.
  void SetUp() override {
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
    bench.hear_alive("d", 4, 1);
    bench.let_compare(4);
    bench.hear_dead("c", 1, "d");
    ASSERT_EQ(bench.belief("c"), "dead/1");
    bench.sent();
  }

  // Returns the values of `removed` in the leaves of that member that the node sends in 500 ms.
  std::set<int> gossiped_marks(std::string_view name) {
    bench.pass(500ms);
    std::set<int> marks;
    for (const auto& packet : bench.sent()) {
      for (const auto& message : packet->messages) {
        const auto* const dead = std::get_if<wire::Dead>(&message);
        if (dead != nullptr && dead->node == name && dead->from == name)
          marks.insert(dead->removed);
      }
    }
    return marks;
  }
  // Returns the state of that member in the response to a push-pull request.
  std::optional<MemberState> state_in_response(Bytes request, std::string_view name) {
    bench.streams();
    hear(bench, incoming, request);
    for (const auto& order : bench.streams()) {
      wire::StreamReader reader;
      if (!order.bytes || reader.read(*order.bytes) != wire::StreamReader::Status::message)
        continue;
      wire::Records records{std::get<wire::PushPull>(reader.message())};
      while (const auto record = records.next()) {
        if (record->name == name) return static_cast<MemberState>(record->state);
      }
    }
    return std::nullopt;
  }

  // Members b and d turn out to be memberlist nodes, because their pings have no digest.
  void meet_memberlist() {
    bench.hear(wire::Ping{}, endpoint_of(2));
    bench.hear(wire::Ping{}, endpoint_of(4));
  }

  const Endpoint mapped = endpoint_of(99);
  const wire::Dead leave{.incarnation = Incarnation{1}, .node = "b", .from = "b"};
  const wire::Dead removal{.incarnation = Incarnation{1}, .node = "b", .from = "b", .removed = 1};
  MachineBench bench{product_config()};
};

TEST_F(OwnLeave, AppliesAtOnceFromAnUnknownAddress) {
  bench.hear(leave, mapped);
  EXPECT_EQ(bench.belief("b"), "left/1");
  EXPECT_EQ(gossiped_marks("b"), std::set{0});
}

TEST_F(OwnLeave, AppliesAtOnceIfGossipodForwardsIt) {
  meet_memberlist();
  bench.hear_alive("e", 5, 1);
  const auto digest = bench.digest();
  bench.hear(wire::Ping{.digest = digest}, endpoint_of(5));
  bench.hear(leave, endpoint_of(5));
  EXPECT_EQ(bench.belief("b"), "left/1");
}

TEST_F(OwnLeave, EndsTheWaitOfACopyFromMemberlist) {
  meet_memberlist();
  bench.hear(leave, endpoint_of(4));
  bench.hear(leave, endpoint_of(2));
  EXPECT_EQ(bench.belief("b"), "left/1");
  EXPECT_EQ(gossiped_marks("b"), std::set{0});
}

TEST_F(OwnLeave, AppliesAtOnceFromMemberlistIfNobodyIsMissing) {
  meet_memberlist();
  bench.hear_alive("c", 3, 2);
  bench.live(1min);
  bench.hear(leave, endpoint_of(4));
  EXPECT_EQ(bench.belief("b"), "left/1");
}

TEST_F(OwnLeave, EndsTheWaitOfACopyFromAMemberList) {
  hear(bench, incoming, encode(false, {{"e"}, {"b", MemberState::left}}));
  ASSERT_EQ(bench.belief("b"), "alive/1");
  bench.hear(leave, mapped);
  EXPECT_EQ(bench.belief("b"), "left/1");
}

TEST_F(OwnLeave, WaitsAfterANameConflict) {
  bench.hear_alive("b", 99, 1);
  bench.hear(leave, mapped);
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(OwnLeave, IsNotGossipedIfItWasInTheSocketDuringAStall) {
  const TimePoint arrived = bench.now;
  bench.live(10s);
  bench.node.on_message(bench.now, {mapped, arrived}, leave);
  EXPECT_EQ(bench.belief("b"), "left/1");
  EXPECT_FALSE(gossiped_marks("b").contains(0));
}

TEST_F(OwnLeave, IsReportedToAMemberThatHasRestartedWithoutLearningOfIt) {
  MachineBench restarted{[] {
    Config config = product_config();
    config.name = "b";
    return config;
  }()};
  bench.hear(leave, mapped);
  bench.pass(2s);
  bench.sent();
  bench.hear(wire::Ping{.node = "a", .source_node = "b"}, mapped);
  for (const auto& packet : bench.sent()) {
    for (const auto& message : packet->messages) restarted.hear(message);
  }
  EXPECT_EQ(restarted.belief("b"), "alive/2");
}

// A Serf agent that is told that its name is alive elsewhere holds a vote, and may quit.
TEST_F(OwnLeave, IsInTheResponseToTheMembersJoinFromANewAddress) {
  bench.hear(leave, mapped);
  EXPECT_EQ(state_in_response(encode(true, {{"b"}}), "b"), MemberState::left);
}

// Such a leave counts as a removal, which memberlist gets as a death. That causes no vote either.
TEST_F(OwnLeave, StopsWaitingBeforeTheResponseToThatJoin) {
  meet_memberlist();
  bench.hear(leave, endpoint_of(4));
  EXPECT_EQ(state_in_response(encode(true, {{"b"}}), "b"), MemberState::dead);
}

// memberlist moves a member that has left to the address in any alive message, however old.
TEST_F(OwnLeave, StopsAliveMessagesAboutTheMemberWhileItWaits) {
  meet_memberlist();
  bench.hear_alive("b", 2, 2);
  bench.sent();
  bench.hear(wire::Dead{.incarnation = Incarnation{2}, .node = "b", .from = "b"}, endpoint_of(4));
  bench.hear(wire::Ping{}, endpoint_of(4));
  bench.pass(500ms);
  ASSERT_EQ(bench.belief("b"), "alive/2");
  const auto packets = bench.sent();
  ASSERT_FALSE(packets.empty());
  for (const auto& packet : packets) {
    for (const auto& message : packet->messages) {
      const auto* const alive = std::get_if<wire::Alive>(&message);
      EXPECT_FALSE(alive != nullptr && alive->node == "b");
    }
  }
}

// After the wait, the member may have restarted elsewhere, and memberlist would remove it again.
TEST_F(OwnLeave, OfAMemberlistMemberIsForwardedBeforeTheWaitAndNotAfterIt) {
  meet_memberlist();
  bench.hear(leave, endpoint_of(4));
  EXPECT_EQ(gossiped_marks("b"), std::set{2});
  bench.pass(500ms);
  bench.sent();
  EXPECT_EQ(gossiped_marks("b"), std::set<int>{});
  ASSERT_EQ(bench.belief("b"), "left/1");
  bench.hear(wire::Ping{}, endpoint_of(4));
  EXPECT_EQ(gossiped_marks("b"), std::set<int>{});
}

TEST_F(OwnLeave, OfAMemberlistMemberIsNotRepeatedInLaterAcks) {
  meet_memberlist();
  bench.hear(leave, endpoint_of(2));
  ASSERT_EQ(gossiped_marks("b"), std::set{0});
  bench.pass(1500ms);
  bench.sent();
  bench.hear(wire::Ping{}, endpoint_of(4));
  EXPECT_EQ(gossiped_marks("b"), std::set<int>{});
}

TEST_F(OwnLeave, IsSentAfterTheWaitToGossipodThatHasMissedIt) {
  meet_memberlist();
  bench.hear_alive("e", 5, 1);
  const auto before = bench.digest();
  bench.hear(leave, endpoint_of(4));
  bench.pass(1500ms);
  bench.sent();
  bench.hear(wire::Ping{.digest = before}, endpoint_of(5));
  EXPECT_EQ(gossiped_marks("b"), std::set{1});
}

TEST_F(OwnLeave, IsNoSignOfAPartition) {
  MachineBench other{product_config()};
  other.hear_alive("b", 2, 1);
  other.hear_alive("d", 4, 1);
  other.hear(leave, mapped);
  other.hear(wire::Suspect{.incarnation = Incarnation{1}, .node = "d", .from = "e"}, mapped);
  EXPECT_EQ(other.belief("d"), "suspect/1");
}

using Removal = OwnLeave;

TEST_F(Removal, WaitsForARefutationAndKeepsItsMark) {
  bench.hear(removal, mapped);
  EXPECT_EQ(bench.belief("b"), "alive/1");
  bench.pass(1s);
  EXPECT_EQ(gossiped_marks("b"), std::set{1});
  EXPECT_EQ(bench.belief("b"), "left/1");
}

TEST_F(Removal, WaitsAlthoughMemberlistHasDroppedItsMark) {
  meet_memberlist();
  for (const Endpoint& from : {endpoint_of(4), mapped}) {
    bench.hear(leave, from);
    EXPECT_EQ(bench.belief("b"), "alive/1");
  }
  bench.hear_alive("b", 2, 2);
  bench.live(3s);
  EXPECT_EQ(bench.belief("b"), "alive/2");
}

// The forwarder took b for a memberlist member, and this node knows better.
TEST_F(Removal, WaitsIfGossipodHasForwardedItUnchecked) {
  bench.live(15s);
  wire::Dead unchecked = removal;
  unchecked.removed = 2;
  bench.hear(unchecked, endpoint_of(4));
  EXPECT_EQ(bench.belief("b"), "alive/1");
  bench.hear(removal, endpoint_of(4));
  EXPECT_EQ(bench.belief("b"), "left/1");
}

TEST_F(Removal, WaitsWithoutItsMarkIfThisNodeCannotRecogniseMemberlist) {
  MachineBench without_digests{[] {
    Config config = product_config();
    config.eager_gossip = false;
    return config;
  }()};
  without_digests.hear_alive("b", 2, 1);
  without_digests.hear_alive("c", 3, 1);
  without_digests.hear_alive("d", 4, 1);
  without_digests.hear_dead("c", 1, "d");
  without_digests.hear(leave, endpoint_of(4));
  EXPECT_EQ(without_digests.belief("b"), "alive/1");
}

TEST_F(Removal, OfAMemberlistMemberIsNotForwardedBeforeTheWait) {
  meet_memberlist();
  bench.hear(removal, mapped);
  EXPECT_EQ(gossiped_marks("b"), std::set<int>{});
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(Removal, KeepsItsMarkIfItAppliesAtOnce) {
  bench.hear(removal, endpoint_of(2));
  EXPECT_EQ(bench.belief("b"), "left/1");
  EXPECT_EQ(gossiped_marks("b"), std::set{1});
}

TEST_F(Removal, IsMarkedByTheNodeThatOrdersIt) {
  for (const std::string name : {"b", "c"}) {
    bench.node.remove(bench.now, 1, name);
    EXPECT_EQ(gossiped_marks(name), std::set{1});
  }
}

TEST_F(Removal, IsOnlyADeathInTheMemberListForMemberlist) {
  bench.node.remove(bench.now, 1, "c");
  EXPECT_EQ(state_in_response(encode(false, {{"e"}}), "c"), MemberState::dead);
}

}  // namespace
}  // namespace gossipod::swim::test
