// While a member is cut off, another process answers at its address. That process must not take
// the member's multicast messages.
#include <gtest/gtest.h>

#include "swim/multicast/addressed_token.h"
#include "unit/swim/machine_bench.h"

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

// The origin lists c at address 3.
class BorrowedAddressTest : public testing::Test {
 protected:
  void SetUp() override { origin.hear_alive("c", 3, 1); }

  // Broadcasts a message, and exchanges frames with the process at address 3.
  void broadcast_to(Receiver& receiver, Duration duration = 2s) {
    ASSERT_TRUE(origin.node.try_broadcast(origin.now, as_bytes("message")));
    for (Duration passed{}; passed < duration; passed += 100ms) {
      origin.pass(100ms);
      receiver.bench.now = origin.now;
      for (const auto& packet : origin.sent()) forward(*packet, receiver);
    }
  }

  void forward(const Sent& packet, Receiver& receiver) {
    const auto* const nack = packet.first<wire::Nack>();
    if (nack == nullptr || nack->frame.empty()) return;
    std::vector<std::uint8_t> frame{nack->frame.begin(), nack->frame.end()};
    if (receiver.release == Release::older) frame[1] &= 0x3fU;  // it ignores the flag 64
    receiver.bench.hear(wire::Nack{.frame = frame}, endpoint_of(1));
    for (const auto& reply : receiver.bench.sent()) {
      if (const auto* ack = reply->first<wire::Nack>()) origin.hear(*ack, endpoint_of(3));
    }
  }

  MachineBench origin{config_without_probes("a")};
  Receiver member{"c"};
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
