// Event::sender_name of a broadcast that arrives as a release before 0.6 would relay it.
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

// Renames the fields that such a relay drops, so that the receiver skips them.
class FieldHider final : public Sink {
 public:
  explicit FieldHider(Sink& node) : node_{node} {}

  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override {
    constexpr std::uint8_t checksum_type = 0x0c;
    for (RxDatagram& datagram : batch) {
      MutableBytes& bytes = datagram.bytes;
      if (bytes[0] == checksum_type) bytes = bytes.subspan(limits::crc_bytes);
      for (const std::string_view field : {"\xa1N\xa5node", "\xa1I"}) {
        for (std::size_t at = 0; (at = as_text(bytes).find(field, at)) != std::string::npos;) {
          bytes[at + 1] = '?';
          ++hidden;
        }
      }
    }
    node_.on_packets(now, batch);
  }
  void on_stream_accepted(TimePoint now, StreamId id, const Endpoint& from) noexcept override {
    node_.on_stream_accepted(now, id, from);
  }
  void on_stream_opened(TimePoint now, StreamId id) noexcept override {
    node_.on_stream_opened(now, id);
  }
  void on_stream_bytes(TimePoint now, StreamId id, Bytes bytes) noexcept override {
    node_.on_stream_bytes(now, id, bytes);
  }
  void on_stream_written(TimePoint now, StreamId id) noexcept override {
    node_.on_stream_written(now, id);
  }
  void on_stream_peer_finished(TimePoint now, StreamId id) noexcept override {
    node_.on_stream_peer_finished(now, id);
  }
  void on_stream_closed(TimePoint now, StreamId id, const Error* why) noexcept override {
    node_.on_stream_closed(now, id, why);
  }
  void on_turn(TimePoint now, bool drained) noexcept override { node_.on_turn(now, drained); }
  [[nodiscard]] TimePoint next_deadline() const noexcept override { return node_.next_deadline(); }

  int hidden = 0;

 private:
  Sink& node_;
};

class OldRelayFixture : public testing::Test {
 protected:
  Gossipod start(const std::string& digit, bool eager) {
    Components components;
    components.loop = network;
    components.link_factory = [this](Loop& loop, const LinkOptions& options, Sink& sink) {
      return loop.attach(options, hiders.emplace_back(sink));
    };
    auto config = ConfigBuilder{}.with_name("node" + digit).with_addr("10.0.0." + digit);
    auto node = *Gossipod::start(*config.with_compression(false).with_eager_gossip(eager).build(),
                                 components);
    EXPECT_TRUE(node.join("10.0.0.1+self", 5s));
    network->run_for(2s);
    return node;
  }

  std::shared_ptr<VirtualLoop> network = std::make_shared<VirtualLoop>();
  std::deque<FieldHider> hiders;
};

// The parameters are eager_gossip of the origins and of the receiver.
class OldRelay : public OldRelayFixture,
                 public testing::WithParamInterface<std::tuple<bool, bool>> {};

TEST_P(OldRelay, LeavesTheOriginKnownAcrossRestartsOfTheReceiver) {
  const auto [eager_origin, eager_receiver] = GetParam();
  Gossipod one = start("1", eager_origin);
  Gossipod two = start("2", eager_origin);
  for (int run = 0; run < 3; ++run) {
    Gossipod receiver = start("3", eager_receiver);
    ASSERT_TRUE(one.broadcast("node1") && two.broadcast("node2"));
    network->run_for(5min);
    int messages = 0;
    while (const auto event = receiver.next_event()) {
      if (event->kind != Event::Kind::message) continue;
      EXPECT_EQ(event->sender_name, event->data) << run;
      ++messages;
    }
    EXPECT_EQ(messages, 2);
    EXPECT_GT(hiders.back().hidden, 0);
  }
}

TEST_P(OldRelay, LeavesTheOriginKnownAfterItsLeave) {
  Gossipod origin = start("1", std::get<0>(GetParam()));
  Gossipod receiver = start("2", std::get<1>(GetParam()));
  ASSERT_TRUE(origin.leave(5s) && origin.broadcast("x"));
  network->run_for(3s);
  std::string senders;
  while (const auto event = receiver.next_event()) senders += event->sender_name;
  EXPECT_EQ(senders, "node1");
}

TEST_F(OldRelay, DeliversABroadcastWhoseOriginNeverReachesTheReceiver) {
  Gossipod origin = start("1", true);
  const Gossipod relay = start("2", false);
  Gossipod receiver = start("3", false);
  network->cut(origin.local_endpoint(), receiver.local_endpoint());
  ASSERT_TRUE(origin.broadcast("x"));
  network->run_for(3s);
  std::string received;
  while (const auto event = receiver.next_event()) received += event->data;
  EXPECT_EQ(received, "x");
}

// The parameter is the first run of the receiver that the origin's datagrams do not reach.
class OldRelayAndRestarts : public OldRelayFixture, public testing::WithParamInterface<int> {};

TEST_P(OldRelayAndRestarts, LeaveTheOriginKnown) {
  Gossipod origin = start("1", true);
  const Gossipod relay = start("2", false);
  for (int run = 0; run < 8; ++run) {
    if (run == GetParam()) {
      network->cut_datagrams(origin.local_endpoint(), *Endpoint::from_ip("10.0.0.3", 7946));
    }
    Gossipod receiver = start("3", false);
    ASSERT_TRUE(origin.broadcast("x"));
    if (run == 7) {
      ASSERT_TRUE(origin.leave(5s));
      origin.stop();
    }
    network->run_for(7s);
    std::string senders;
    while (const auto event = receiver.next_event()) senders += event->sender_name;
    EXPECT_EQ(senders, "node1") << run;
  }
}

INSTANTIATE_TEST_SUITE_P(Udp, OldRelayAndRestarts, testing::Values(0, 2, 8));
INSTANTIATE_TEST_SUITE_P(EagerGossip, OldRelay, testing::Combine(testing::Bool(), testing::Bool()));

}  // namespace
}  // namespace gossipod
