// While a member is cut off, another process answers at its address. That process must not take
// the member's multicast messages.
#include <gtest/gtest.h>

#include "swim/multicast/addressed_token.h"
#include "unit/swim/machine_bench.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim::test {
namespace {

Config config_without_probes(std::string name) {
  Config config = product_config();
  config.name = std::move(name);
  config.probing_interval = 24h;
  return config;
}

struct Receiver {
  explicit Receiver(std::string name) : bench{config_without_probes(std::move(name))} {}
  [[nodiscard]] std::uint64_t delivered() const {
    return bench.counters[Counter::user_messages_received];
  }
  MachineBench bench;
  bool ignores_names = false;
};

// The origin lists c at address 3.
class BorrowedAddressTest : public testing::Test {
 protected:
  void SetUp() override { origin.hear_alive("c", 3, 1); }

  // Broadcasts a message, and exchanges packets with the process at address 3.
  void broadcast_to(Receiver& receiver) {
    ASSERT_TRUE(origin.node.try_broadcast(origin.now, as_bytes("message")));
    for (Duration passed{}; passed < 2s; passed += 10ms) {
      origin.pass(10ms);
      receiver.bench.now = origin.now;
      for (const auto& packet : origin.sent()) {
        if (const auto* nack = packet->first<wire::Nack>()) exchange(*nack, receiver);
        if (const auto* ping = packet->first<wire::Ping>()) exchange(*ping, receiver);
      }
    }
  }

  void exchange(const wire::Ping& ping, Receiver& receiver) {
    ++pings;
    receiver.bench.hear(ping, endpoint_of(1));
    for (const auto& reply : receiver.bench.sent()) {
      if (const auto* ack = reply->first<wire::Ack>()) origin.hear(*ack, endpoint_of(3));
    }
  }

  void exchange(const wire::Nack& nack, Receiver& receiver) {
    if (nack.frame.empty()) return;
    std::vector<std::uint8_t> frame{nack.frame.begin(), nack.frame.end()};
    if (receiver.ignores_names) frame[1] &= 0x3fU;  // clears the flag 64
    receiver.bench.hear(wire::Nack{.frame = frame}, endpoint_of(1));
    for (const auto& reply : receiver.bench.sent()) {
      if (const auto* ack = reply->first<wire::Nack>()) origin.hear(*ack, endpoint_of(3));
    }
  }

  MachineBench origin{config_without_probes("a")};
  Receiver member{"c"};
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

TEST_F(BorrowedAddressTest, AnAckThatIsNotAddressedDoesNotCount) {
  Receiver other{"z"};
  other.ignores_names = true;
  broadcast_to(other);
  broadcast_to(member);
  EXPECT_EQ(member.delivered(), 2U);
}

TEST_F(BorrowedAddressTest, AMemberThatAcknowledgesIsNotPinged) {
  for (int i = 0; i < 10; ++i) broadcast_to(member);
  EXPECT_EQ(member.delivered(), 10U);
  EXPECT_EQ(pings, 0U);
}

}  // namespace
}  // namespace gossipod::swim::test
