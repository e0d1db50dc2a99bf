// The leave of a node whose gossip timer is off.
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <deque>
#include <memory>
#include <string>
#include <tuple>

namespace gossipod {
namespace {

using namespace std::chrono_literals;

// The parameters are the number of members and eager_gossip.
using LeaveWithoutGossip = testing::TestWithParam<std::tuple<std::size_t, bool>>;

TEST_P(LeaveWithoutGossip, IsQuickAndTakesTheLastBroadcastAlong) {
  const auto [members, eager] = GetParam();
  const auto network = std::make_shared<VirtualLoop>();
  Components components;
  components.loop = network;
  std::deque<Gossipod> nodes;
  while (nodes.size() < members) {
    const std::string ip = "10.0.0." + std::to_string(nodes.size() + 1);
    auto config = ConfigBuilder{}.with_name(ip).with_addr(ip).with_eager_gossip(eager);
    nodes.push_back(*Gossipod::start(*config.with_gossip_nodes(0).build(), components));
    ASSERT_TRUE(nodes.back().join("10.0.0.1+self", 5s));
  }
  network->run_for(2min);
  ASSERT_TRUE(nodes.back().broadcast("x"));
  EXPECT_TRUE(nodes.back().leave(2s));
  nodes.pop_back();
  network->run_for(1min);
  for (Gossipod& node : nodes) {
    std::string received;
    int leaves = 0;
    while (const auto event = node.next_event()) {
      received += event->data;
      leaves += event->kind == Event::Kind::leave ? 1 : 0;
    }
    EXPECT_EQ(received, "x");
    EXPECT_EQ(leaves, 1);
  }
}

INSTANTIATE_TEST_SUITE_P(Sizes, LeaveWithoutGossip,
                         testing::Combine(testing::Values(2U, 3U, 10U), testing::Bool()));

}  // namespace
}  // namespace gossipod
