// While a member is cut off, another process answers at its address. That process must not take
// the member's multicast messages.
#include <gtest/gtest.h>

#include "swim/multicast/addressed_token.h"
#include "unit/swim/machine_bench.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim::test {
namespace {

enum class Release : std::uint8_t { current, older };

Config config_without_probes(std::string name) {
  Config config = product_config();
  config.name = std::move(name);
  config.probing_interval = 24h;
  return config;
}

struct Receiver {
  explicit Receiver(std::string name, Release its_release = Release::current)
      : bench{config_without_probes(std::move(name))}, release{its_release} {}
  [[nodiscard]] std::uint64_t delivered() const {
    return bench.counters[Counter::user_messages_received];
  }
  MachineBench bench;
  Release release;
};

std::optional<Bytes> relayed_frame(const wire::Nack* nack) {
  const auto frame = nack == nullptr ? std::nullopt : wire::decode_frame(nack->frame);
  const auto* const relay = frame ? std::get_if<wire::RelayFrame>(&*frame) : nullptr;
  return relay == nullptr ? std::nullopt : std::optional{relay->inner};
}

// The origin lists c at address 3.
class BorrowedAddressTest : public testing::Test {
 protected:
  void SetUp() override { origin.hear_alive("c", 3, 1); }

  // From now on, address 3 is reachable only through g at address 4.
  void add_gateway() {
    origin.hear_alive("g", 4, 1);
    has_gateway = true;
  }

  // Broadcasts a message, and exchanges packets with the process at address 3.
  void broadcast_to(Receiver& receiver, Duration duration = 2s) {
    ASSERT_TRUE(origin.node.try_broadcast(origin.now, as_bytes("message")));
    for (Duration passed{}; passed < duration; passed += 10ms) {
      origin.pass(10ms);
      receiver.bench.now = gateway.bench.now = origin.now;
      for (const auto& packet : origin.sent()) {
        if (packet->to == endpoint_of(4)) {
          pass_gateway(*packet, receiver);
        } else if (!has_gateway) {
          pass_directly(*packet, receiver, endpoint_of(3));
        }
      }
    }
  }

  void pass_directly(const Sent& packet, Receiver& receiver, const Endpoint& at) {
    if (const auto* nack = packet.first<wire::Nack>()) exchange(*nack, receiver, at);
    if (const auto* ping = packet.first<wire::Ping>()) exchange(*ping, receiver, at);
  }

  void pass_gateway(const Sent& packet, Receiver& receiver) {
    if (const auto* ping = packet.first<wire::IndirectPing>()) {
      exchange(wire::Ping{.sequence = ping->sequence, .node = ping->node}, receiver, packet.to);
    } else if (const auto inner = relayed_frame(packet.first<wire::Nack>())) {
      exchange(wire::Nack{.frame = *inner}, receiver, packet.to);
    } else {
      pass_directly(packet, gateway, packet.to);
    }
  }

  void exchange(const wire::Ping& ping, Receiver& receiver, const Endpoint& at) {
    ++pings;
    receiver.bench.hear(ping, endpoint_of(1));
    for (const auto& reply : receiver.bench.sent()) {
      if (const auto* ack = reply->first<wire::Ack>()) origin.hear(*ack, at);
    }
  }

  void exchange(const wire::Nack& nack, Receiver& receiver, const Endpoint& at) {
    if (nack.frame.empty()) return;
    std::vector<std::uint8_t> frame{nack.frame.begin(), nack.frame.end()};
    if (receiver.release == Release::older) frame[1] &= 0x3fU;  // it ignores the flag 64
    receiver.bench.hear(wire::Nack{.frame = frame}, endpoint_of(1));
    for (const auto& reply : receiver.bench.sent()) {
      const auto* const ack = reply->first<wire::Nack>();
      if (ack == nullptr) continue;
      origin.hear(wire::Nack{.frame = relayed_frame(ack).value_or(ack->frame)}, at);
    }
  }

  MachineBench origin{config_without_probes("a")};
  Receiver member{"c"};
  Receiver gateway{"g"};
  bool has_gateway = false;
  std::size_t pings = 0;
};

TEST_F(BorrowedAddressTest, AnotherProcessNeitherDeliversNorAcknowledges) {
  Receiver other{"z"};
  broadcast_to(other);
  origin.hear_dead("c", 1, "b");
  broadcast_to(other);
  EXPECT_EQ(other.delivered(), 0U);
  EXPECT_GT(other.bench.counters[Counter::drop_wrong_node], 0U);
  origin.hear_alive("c", 3, 2);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 3U);
}

TEST_F(BorrowedAddressTest, ANameWithTheSameHashInTheTokenCannotAcknowledge) {
  ASSERT_EQ(addressed_token(1, "web-28891"), addressed_token(1, "c"));
  Receiver other{"web-28891"};
  broadcast_to(other);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 2U);
}

TEST_F(BorrowedAddressTest, AnOlderReleaseCannotAcknowledgeForADeadMember) {
  Receiver other{"z", Release::older};
  origin.hear_dead("c", 1, "b");
  broadcast_to(other);
  origin.hear_alive("c", 3, 2);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 2U);
}

TEST_F(BorrowedAddressTest, AnOlderReleaseCannotAcknowledgeForALiveMemberOfThisRelease) {
  Receiver other{"z", Release::older};
  broadcast_to(member);
  broadcast_to(other);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 3U);
}

TEST_F(BorrowedAddressTest, AnOlderReleaseCannotAcknowledgeForAMemberThatHasNeverDoneSo) {
  Receiver other{"z", Release::older};
  broadcast_to(other);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 2U);
}

TEST_F(BorrowedAddressTest, AnOlderReleaseCannotAcknowledgeAfterALongSilence) {
  Receiver other{"z", Release::older};
  broadcast_to(member);
  broadcast_to(other, 20s);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 3U);
}

TEST_F(BorrowedAddressTest, AnOlderReleaseCannotAcknowledgeForAMemberThatWasUpgraded) {
  Receiver older{"c", Release::older};
  Receiver other{"z", Release::older};
  broadcast_to(older, 100ms);
  broadcast_to(other);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 2U);
}

TEST_F(BorrowedAddressTest, AnOlderReleaseCannotAcknowledgeIfTheMemberAnswersThePing) {
  Receiver other{"z", Release::older};
  broadcast_to(other, 10ms);
  broadcast_to(member);
  broadcast_to(other, 100ms);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 4U);
}

TEST_F(BorrowedAddressTest, AnOlderReleaseCannotAcknowledgeThroughAGateway) {
  add_gateway();
  Receiver other{"z", Release::older};
  broadcast_to(other);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 2U);
}

TEST_F(BorrowedAddressTest, AMemberOfAnOlderReleaseIsServedThroughAGateway) {
  add_gateway();
  Receiver older{"c", Release::older};
  for (int i = 0; i < 10; ++i) broadcast_to(older, 5s);
  EXPECT_EQ(older.delivered(), 10U);
}

TEST_F(BorrowedAddressTest, AMemberOfAnOlderReleaseGetsSteadyTrafficWithoutDelay) {
  Receiver older{"c", Release::older};
  broadcast_to(older, 100ms);
  for (std::uint64_t sent = 2; sent <= 1000; ++sent) {
    broadcast_to(older, 10ms);
    ASSERT_EQ(older.delivered(), sent);
  }
  EXPECT_LE(pings, 70U);  // one for each ack, which comes every 150 ms
}

TEST_F(BorrowedAddressTest, AMemberOfThisReleaseIsNotPinged) {
  for (int i = 0; i < 10; ++i) broadcast_to(member);
  EXPECT_EQ(member.delivered(), 10U);
  EXPECT_EQ(pings, 0U);
}

TEST_F(BorrowedAddressTest, AMemberOfAnOlderReleaseIsServedWhileItIsDead) {
  Receiver older{"c", Release::older};
  broadcast_to(older);
  origin.hear_dead("c", 1, "b");
  for (int i = 0; i < 10; ++i) broadcast_to(older);
  EXPECT_EQ(older.delivered(), 11U);
}

TEST_F(BorrowedAddressTest, AMemberThatRestartsAsAnOlderReleaseGetsAllMessages) {
  broadcast_to(member);
  Receiver older{"c", Release::older};
  for (int i = 0; i < 10; ++i) broadcast_to(older);
  EXPECT_EQ(older.delivered(), 10U);
}

}  // namespace
}  // namespace gossipod::swim::test
