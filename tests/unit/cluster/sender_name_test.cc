// Event::sender_name on every path of a message, in virtual time.
#include <gossipod/broadcasts.h>
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "support/without_fallback.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;
using Names = std::vector<std::string>;

constexpr std::string_view cluster_key = "00112233445566778899aabbccddeeff";

class SenderName : public testing::Test {
 protected:
  Gossipod& start(const std::string& name, Components components = {}) {
    components.loop = network;
    config.with_name(name).with_addr("10.0.0." + std::to_string(nodes.size() + 1));
    return nodes.emplace_back(*Gossipod::start(*config.build(), components));
  }
  void join_all() {
    for (Gossipod& node : nodes) EXPECT_TRUE(node.join("10.0.0.1+self", 5s));
    network->run_for(10s);
  }
  Names senders_at(Gossipod& node) {
    network->run_for(5s);
    Names names;
    while (const auto event = node.next_event()) {
      if (event->kind == Event::Kind::message) names.push_back(event->sender_name);
    }
    return names;
  }
  // The origin cannot reach the last member directly. Sizes go up to the limit.
  void expect_origin_behind_relay(const std::string& name) {
    Components direct_only;
    direct_only.link_factory = test::link_without_fallback();
    Gossipod& origin = start(name, direct_only);
    start("relay");
    Gossipod& far = start("far");
    join_all();
    network->cut_datagrams(origin.local_endpoint(), far.local_endpoint());
    for (std::size_t spare = 0; spare < 300; spare += spare < 20 ? 1 : 7) {
      ASSERT_TRUE(origin.broadcast(std::string(origin.max_broadcast_bytes() - spare, 'x')));
      ASSERT_EQ(senders_at(far), Names{name}) << spare;
    }
    nodes.clear();
  }

  std::shared_ptr<VirtualLoop> network = std::make_shared<VirtualLoop>();
  ConfigBuilder config;
  std::deque<Gossipod> nodes;
  const std::string longest_name = std::string(limits::name_bytes_max, 'n');
};

TEST_F(SenderName, IsSetForEachKindOfMessageAtEachLevel) {
  for (const Level level : {Level::basic, Level::infection, Level::suspicion}) {
    config.with_level(level);
    Gossipod& a = start("a");
    Gossipod& b = start("b");
    network->set_nat(a.local_endpoint(), *Endpoint::from_ip("10.9.9.9", 1234));
    join_all();
    ASSERT_TRUE(a.send("b", "") && a.send_reliable("b", "x", 1s) && a.broadcast("x"));
    EXPECT_EQ(senders_at(b), Names(3, "a"));
    EXPECT_EQ(b.stats()[Counter::drop_unexpected], 0U);
    nodes.clear();
  }
}

TEST_F(SenderName, NamesAnUnlistedSenderUpToTheLargestDatagram) {
  network->set_conditions({.latency_min = 1ms, .latency_max = 50ms});
  Gossipod& a = start(longest_name);
  Gossipod& b = start("b");
  for (std::size_t size = 1100; size <= 1394; ++size) {
    ASSERT_TRUE(a.send_to(b.local_endpoint(), std::string(size, 'x')));
    ASSERT_EQ(senders_at(b), Names{longest_name}) << size;
  }
}

TEST_F(SenderName, FullDatagramsOfAnUnlistedSenderAreNeverDeliveredWithoutIt) {
  config.with_compression(false).with_key(cluster_key);
  network->set_conditions({.loss_per_thousand = 200});
  Gossipod& a = start("a");
  Gossipod& b = start("b");
  std::size_t received = 0;
  for (std::size_t round = 0; round < 100; ++round) {
    const auto bytes_before = a.stats()[Counter::packets_sent_bytes];
    ASSERT_TRUE(a.send_to(b.local_endpoint(), std::string(1394 - 29 - round % 7, 'x')));
    const Names names = senders_at(b);
    ASSERT_EQ(names, Names(names.size(), "a"));
    constexpr std::size_t announcement_bytes = 29 + 10;
    EXPECT_LE(a.stats()[Counter::packets_sent_bytes] - bytes_before, 1400 + announcement_bytes);
    received += names.size();
  }
  EXPECT_GT(received, 50U);
  EXPECT_GT(b.stats()[Counter::user_messages_dropped], 0U);
}

TEST_F(SenderName, DistinguishesSendersThatShareASourceAddress) {
  network->set_conditions({.latency_min = 1ms, .latency_max = 50ms});
  Gossipod& receiver = start("receiver");
  for (const char* name : {"a", "b"}) {
    Gossipod& sender = start(name);
    network->set_nat(sender.local_endpoint(), *Endpoint::from_ip("10.9.9.9", 1234));
    for (int count = 0; count < 20; ++count) {
      ASSERT_TRUE(sender.send_to(receiver.local_endpoint(), std::string(1394, name[0])));
    }
  }
  network->run_for(1s);
  int named = 0;
  while (const auto event = receiver.next_event()) {
    if (!event->data.empty() && event->sender_name == event->data.substr(0, 1)) ++named;
  }
  EXPECT_EQ(named, 40);
}

TEST_F(SenderName, FullDatagramsOfAMemberKeepItUnderLoss) {
  Gossipod& a = start("a");
  Gossipod& b = start("b");
  network->set_nat(a.local_endpoint(), *Endpoint::from_ip("10.9.9.9", 1234));
  join_all();
  network->set_conditions({.loss_per_thousand = 200});
  std::size_t received = 0;
  for (int round = 0; round < 50; ++round) {
    ASSERT_TRUE(a.send("b", std::string(1394, 'x')));
    const Names names = senders_at(b);
    EXPECT_EQ(names, Names(names.size(), "a"));
    received += names.size();
  }
  EXPECT_GT(received, 30U);
}

TEST_F(SenderName, IsTheOriginOfARelayedMulticast) {
  expect_origin_behind_relay("a");
  expect_origin_behind_relay(longest_name);
}

TEST_F(SenderName, IsTheOriginOfAGossipedBroadcast) {
  config.with_eager_gossip(false).with_key(cluster_key);
  expect_origin_behind_relay("a");
  expect_origin_behind_relay(longest_name);
}

TEST_F(SenderName, ReachesARestartedProcessFromAPeerAfterTheOriginHasCrashed) {
  Gossipod& a = start("a");
  start("b");
  start("c");
  join_all();
  nodes.pop_back();
  Gossipod& c = start("c");  // it lists nobody
  network->cut_both_ways(a.local_endpoint(), c.local_endpoint());
  network->run_for(5ms);
  ASSERT_TRUE(a.broadcast("x"));
  network->run_for(5ms);
  a.stop();
  EXPECT_EQ(senders_at(c), Names{"a"});
}

TEST_F(SenderName, IsSetWithACustomQueue) {
  struct Once final : UserBroadcasts {
    Result<void> add(std::string_view /*message*/) noexcept override {
      is_due = true;
      return {};
    }
    Bytes next(std::size_t /*room*/) noexcept override {
      return std::exchange(is_due, false) ? as_bytes("x") : Bytes{};
    }
    bool is_due = false;
  };
  Components components;
  components.user_broadcasts = std::make_shared<Once>();
  Gossipod& a = start("a", components);
  Gossipod& b = start("b");
  join_all();
  network->set_nat(a.local_endpoint(), *Endpoint::from_ip("10.9.9.9", 1234));
  ASSERT_TRUE(a.broadcast("x"));
  EXPECT_EQ(senders_at(b), Names{"a"});
}

TEST_F(SenderName, LeavesRoomForTheLargestEncryptedReliableMessage) {
  config.with_key(cluster_key).with_compression(false);
  Gossipod& a = start(longest_name);
  Gossipod& b = start("b");
  join_all();
  network->cut_datagrams(a.local_endpoint(), b.local_endpoint());
  constexpr std::size_t framing_bytes = 29 + 18;
  ASSERT_TRUE(a.send_reliable("b", std::string(limits::stream_frame_max - framing_bytes, 'x'), 9s));
  EXPECT_EQ(senders_at(b), Names{longest_name});
}

TEST_F(SenderName, TheLargestReliableMessageFailsAfterOneTimeout) {
  config.with_key(cluster_key).with_compression(false).with_stream_timeout(2s);
  Gossipod& a = start("a");
  Gossipod& b = start("b");
  join_all();
  network->cut_streams(a.local_endpoint(), b.local_endpoint());
  const TimePoint began = network->now();
  EXPECT_FALSE(a.send_reliable("b", std::string(limits::stream_frame_max - 50, 'x'), 9s));
  EXPECT_LT(network->now() - began, 3s);
  network->heal_all();
  EXPECT_TRUE(a.send_reliable("b", "x", 9s));
  EXPECT_EQ(senders_at(b), Names{"a"});
}

TEST_F(SenderName, TheBroadcastLimitIsExactAndIgnoresTheName) {
  EXPECT_EQ(start(longest_name).max_broadcast_bytes(), 1356U);
  config.with_key(cluster_key).with_label("abc");
  EXPECT_EQ(start("b").max_broadcast_bytes(), 1356U - 29 - 5);
  for (Gossipod& node : nodes) {
    const std::string largest(node.max_broadcast_bytes(), 'x');
    EXPECT_TRUE(node.broadcast(largest));
    EXPECT_EQ(node.broadcast(largest + "x").error().code, Errc::too_large);
  }
}

}  // namespace
}  // namespace gossipod
