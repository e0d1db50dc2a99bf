// The leave of a sender whose datagrams do not reach one of the members.
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>

#include "support/without_fallback.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;

class RelayedLeave : public testing::Test {
 protected:
  // The relay is the seed, and has the digit 1. The sender has 2, and the receiver 3.
  Gossipod start(const std::string& digit, bool eager, bool relays = true) {
    Components components;
    components.loop = network;
    components.link_factory = link_factory;
    auto config = ConfigBuilder{}.with_name("node" + digit).with_addr("10.0.0." + digit);
    config.with_watch_connections(false);  // they would reveal a restart
    auto node = *Gossipod::start(
        *config.with_eager_gossip(eager).with_relay_broadcasts(relays).build(), components);
    EXPECT_TRUE(node.join("10.0.0.1+self", 5s));
    network->run_for(2s);
    return node;
  }

  static std::size_t count_messages(Gossipod& node) {
    std::size_t count = 0;
    while (const auto event = node.next_event()) count += event->sender_name == "node2" ? 1U : 0U;
    return count;
  }

  void expect_leave_with_relay(bool eager_relay) {
    const Gossipod relay = start("1", eager_relay);
    Gossipod sender = start("2", true);
    Gossipod receiver = start("3", false);
    ASSERT_TRUE(sender.broadcast("x"));
    EXPECT_TRUE(sender.leave(5s));
    sender.stop();
    network->run_for(2s);
    EXPECT_EQ(count_messages(receiver), 1U);
  }

  std::shared_ptr<VirtualLoop> network = std::make_shared<VirtualLoop>();
  LinkFactory link_factory;
  Endpoint from = *Endpoint::from_ip("10.0.0.2", 7946);
  Endpoint to = *Endpoint::from_ip("10.0.0.3", 7946);
};

TEST_F(RelayedLeave, LearnsThroughARelayThatAMemberHasNoMulticast) {
  network->cut_both_ways(from, to);
  expect_leave_with_relay(true);
}

TEST_F(RelayedLeave, LearnsOverTcpThatAMemberHasNoMulticast) {
  network->cut_datagrams(from, to);
  expect_leave_with_relay(false);
}

TEST_F(RelayedLeave, FallsBackToTcpForAMemberWithMulticast) {
  network->cut_datagrams(from, to);
  const Gossipod relay = start("1", true, /*relays=*/false);
  Gossipod sender = start("2", true);
  Gossipod receiver = start("3", true);
  ASSERT_TRUE(sender.broadcast("x"));
  EXPECT_TRUE(sender.leave(5s));
  EXPECT_EQ(count_messages(receiver), 1U);
}

TEST_F(RelayedLeave, FailsIfOnlyPingsReachAMemberWithMulticast) {
  link_factory = test::link_without_fallback();
  network->cut_datagrams(from, to);
  const Gossipod relay = start("1", true, /*relays=*/false);
  Gossipod sender = start("2", true);
  const Gossipod receiver = start("3", true);
  ASSERT_TRUE(sender.broadcast("x"));
  const auto left = sender.leave(20s);
  ASSERT_FALSE(left);
  EXPECT_NE(left.error().detail.find("node3"), std::string::npos) << left.error().detail;
}

enum class Cut : std::uint8_t { none, at_start, at_restart };

// The receiver crashes and restarts with the other eager_gossip, before anybody notices.
class LeaveAfterARestart : public RelayedLeave, public testing::WithParamInterface<Cut> {
 protected:
  void expect_delivery(bool gains_multicast, std::size_t count) {
    if (GetParam() == Cut::at_start) network->cut_both_ways(from, to);
    const Gossipod relay = start("1", true);
    Gossipod sender = start("2", true);
    {
      const Gossipod receiver = start("3", !gains_multicast);
      ASSERT_TRUE(sender.broadcast("x"));
      network->run_for(1min);
    }
    if (GetParam() == Cut::at_restart) network->cut_both_ways(from, to);
    Gossipod receiver = start("3", gains_multicast);
    for (std::size_t sent = 0; sent < count; ++sent) ASSERT_TRUE(sender.broadcast("y"));
    EXPECT_TRUE(sender.leave(5s));
    sender.stop();
    if (!gains_multicast) network->run_for(3s);
    EXPECT_EQ(count_messages(receiver), count);
  }
};

TEST_P(LeaveAfterARestart, ServesAMemberThatHasGainedMulticast) {
  expect_delivery(true, 5000);  // more than gossip carries
}

TEST_P(LeaveAfterARestart, ServesAMemberThatHasLostMulticast) { expect_delivery(false, 5); }

INSTANTIATE_TEST_SUITE_P(Cuts, LeaveAfterARestart,
                         testing::Values(Cut::none, Cut::at_start, Cut::at_restart));

}  // namespace
}  // namespace gossipod
