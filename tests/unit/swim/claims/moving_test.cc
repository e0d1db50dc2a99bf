// A change of this node's address: the order of gossiped updates, and the local events.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "unit/swim/machine_bench.h"
#include "unit/swim/said.h"

namespace gossipod::swim::test {
namespace {

constexpr std::uint8_t new_home = 77;
constexpr OperationId moving = 5;

// Node a is at address 1 and knows b and c.
class MovingTest : public testing::Test {
 protected:
  void SetUp() override {
    a.hear_alive("b", 2, 1);
    a.hear_alive("c", 3, 1);
    while (!next_updates().empty()) {
    }
    a.story();
  }
  // Describes the next packet's updates about a: "dead/1", "alive/2 at 77".
  std::string next_updates() {
    std::string text;
    for (const auto& packet : a.provoke()) {
      if (const auto* dead = packet->first<wire::Dead>(); dead != nullptr && dead->node == "a") {
        EXPECT_EQ(dead->from, "a");
        text += "dead/" + std::to_string(dead->incarnation.value());
      }
      for (const wire::Message& message : packet->messages) {
        const auto* alive = std::get_if<wire::Alive>(&message);
        if (alive == nullptr || alive->node != "a") continue;
        text += "alive/" + std::to_string(alive->incarnation.value()) + " at " +
                std::to_string(alive->address.back());
      }
    }
    return text;
  }
  // Collects updates until the node has been quiet for a while.
  std::vector<std::string> all_updates() {
    std::vector<std::string> all;
    for (int quiet = 0; quiet < 2;) {
      const std::string one = next_updates();
      if (!one.empty() && (all.empty() || all.back() != one)) all.push_back(one);
      if (!one.empty()) continue;
      a.pass(spreading);
      ++quiet;
    }
    return all;
  }
  // Peers never answer here, so probes are effectively disabled.
  static Config patient() {
    Config config = default_config();
    config.gossip_interval = spreading / 3;
    config.gossip_nodes = 0;
    config.probing_interval = config.indirect_ack_timeout = 1h;
    config.ack_timeout = 30min;
    return config;
  }
  static constexpr Duration spreading = 600ms;
  MachineBench a{patient()};
};

using Updates = std::vector<std::string>;

TEST_F(MovingTest, GossipsALeaveThenTheNewAddress) {
  a.node.move(a.now, moving, endpoint_of(new_home));
  EXPECT_EQ(a.belief("a"), "alive/2");
  EXPECT_EQ(a.story(), "update a");
  EXPECT_EQ(all_updates(), (Updates{"dead/1", "alive/2 at 77"}));
  EXPECT_EQ(a.story(), "done");
}

TEST_F(MovingTest, AnUnchangedAddressSendsNothing) {
  a.node.move(a.now, moving, endpoint_of(1));
  EXPECT_EQ(a.story(), "done");
  EXPECT_EQ(all_updates(), Updates{});
}

// Members queue one update per name, so the next update would stop the leave from spreading.
TEST_F(MovingTest, WaitsForTheLeaveToSpread) {
  a.node.move(a.now, moving, endpoint_of(new_home));
  while (!next_updates().empty()) {
  }
  a.node.set_metadata(a.now, 6, "m2");
  a.pass(patient().gossip_interval);
  EXPECT_EQ(next_updates(), "");
  a.pass(patient().gossip_interval);
  EXPECT_EQ(next_updates(), "alive/3 at 77");
  EXPECT_EQ(a.story(), "update a, update a");
  all_updates();
  EXPECT_EQ(a.story(), "done, done");
}

TEST_F(MovingTest, OtherUpdatesWaitForTheLeave) {
  a.node.move(a.now, moving, endpoint_of(new_home));
  a.node.set_metadata(a.now, 6, "m2");
  a.hear_suspect("a", 9, "b");
  EXPECT_EQ(all_updates(), (Updates{"dead/1", "alive/10 at 77"}));
  EXPECT_EQ(a.story(), "update a, update a, refuted a, done, done");
}

TEST_F(MovingTest, ASecondMoveLeavesBothAddresses) {
  a.node.move(a.now, moving, endpoint_of(78));
  next_updates();
  a.node.move(a.now, 6, endpoint_of(new_home));
  EXPECT_EQ(all_updates(), (Updates{"dead/2", "alive/3 at 77"}));
  EXPECT_EQ(a.story(), "update a, update a, done, done");
}

TEST_F(MovingTest, ALeaveDuringTheMoveIsFinal) {
  a.node.move(a.now, moving, endpoint_of(new_home));
  a.node.leave(a.now, 6);
  EXPECT_EQ(all_updates(), Updates{"dead/2"});
  EXPECT_EQ(a.belief("a"), "left/2");
  a.node.move(a.now, 7, endpoint_of(78));
  EXPECT_EQ(all_updates(), Updates{});
}

TEST_F(MovingTest, StaleUpdatesWithTheOldAddressAreNoConflict) {
  a.node.move(a.now, moving, endpoint_of(new_home));
  all_updates();
  a.story();
  a.hear_dead("a", 1, "a");
  a.hear_alive("a", 1, 1);
  EXPECT_EQ(a.belief("a"), "alive/2");
  EXPECT_EQ(a.story(), "");
  a.hear_alive("a", 1, 2);  // a different node
  EXPECT_EQ(a.story(), "conflict a");
}

TEST_F(MovingTest, ASingleNodeMovesImmediately) {
  MachineBench alone;
  alone.story();
  alone.node.move(alone.now, moving, endpoint_of(new_home));
  EXPECT_EQ(alone.story(), "done, update a");
  EXPECT_EQ(alone.belief("a"), "alive/2");
}

// The peer missed all gossip. The next push-pull carries the leave, then the new address.
TEST_F(MovingTest, APushPullRepairsAMissedMove) {
  Config config = default_config();
  config.name = "b";
  config.advertise = endpoint_of(2);
  MachineBench b{config};
  b.hear_alive("a", 1, 1);
  b.story();
  a.node.move(a.now, moving, endpoint_of(new_home));
  a.node.join(a.now, 6, {endpoint_of(2), {}});
  const auto opened = a.streams();
  ASSERT_EQ(opened.size(), 1u);
  a.node.on_stream_opened(a.now, opened[0].stream);
  const auto question = a.streams();
  ASSERT_EQ(question.size(), 1u);
  hear(b, incoming, *question[0].bytes);
  EXPECT_EQ(b.belief("a"), "alive/2");
  EXPECT_EQ(b.node.member(*b.node.find("a")).identity->endpoint(), endpoint_of(new_home));
  EXPECT_EQ(b.story(), "leave a, join a, join c");
}

// An ack that is sent to the old address is lost, which must not cause a suspicion.
TEST_F(MovingTest, AnAckLostToTheOldAddressCausesNoSuspicion) {
  MachineBench quick;
  quick.hear_alive("b", 2, 1);
  while (quick.sent().empty()) quick.pass(10ms);  // b is pinged
  quick.pass(5ms);
  quick.node.move(quick.now, moving, endpoint_of(new_home));
  quick.pass(quick.config.indirect_ack_timeout - 1ms);
  EXPECT_EQ(quick.counters[Counter::probes_failed], 0u);
}

}  // namespace
}  // namespace gossipod::swim::test
