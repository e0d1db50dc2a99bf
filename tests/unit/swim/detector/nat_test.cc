// Multicast with a member whose datagrams do not come from the address that it advertises.
#include <gtest/gtest.h>

#include <deque>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

// The members are numbered from 1, and the first one sends.
class NatTest : public testing::Test {
 protected:
  void start(std::uint8_t count, std::uint8_t behind_nat, bool members_only = false) {
    translated = behind_nat;
    for (std::uint8_t number = 1; number <= count; ++number) {
      Config config = product_config();
      config.name = std::to_string(number);
      config.advertise = endpoint_of(number);
      config.probing_interval = 24h;
      config.answer_members_only = members_only;
      MachineBench& bench = members.emplace_back(config, nullptr, number);
      for (std::uint8_t other = 1; other <= count; ++other) {
        if (other != number) bench.hear_alive(std::to_string(other), other, 1);
      }
    }
  }

  // Only frames pass, so that gossip cannot help.
  void exchange(std::uint8_t from) {
    const Endpoint mapped = endpoint_of(99);
    for (const auto& packet : members[from - 1].sent()) {
      const auto* const nack = packet->first<wire::Nack>();
      const std::uint8_t to = packet->to == mapped ? translated : packet->to.ip.back();
      const bool is_blocked =
          gateway != 0 && std::max(from, to) == members.size() && std::min(from, to) != gateway;
      if (nack == nullptr || nack->frame.empty() || is_blocked) continue;
      members[to - 1].hear(*nack, from == translated ? mapped : endpoint_of(from));
    }
  }

  // Returns how many of 100 broadcasts in 5 s the last member gets. The sender is never silent, so
  // the other members do not repair them.
  std::uint64_t deliveries() {
    for (int step = 0; step < 100 * 25; ++step) {
      MachineBench& sender = members.front();
      if (step % 25 == 0) {
        EXPECT_TRUE(sender.node.try_broadcast(sender.now, as_bytes("message")));
      }
      for (MachineBench& bench : members) bench.pass(2ms);
      for (std::size_t from = 1; from <= members.size(); ++from) {
        exchange(static_cast<std::uint8_t>(from));
      }
    }
    return members.back().counters[Counter::user_messages_received];
  }

  std::deque<MachineBench> members;
  std::uint8_t translated = 0;
  std::uint8_t gateway = 0;  // the only member that the last one reaches, if any
};

TEST_F(NatTest, SuchASenderCanUseAGateway) {
  start(3, 1);
  gateway = 2;
  EXPECT_EQ(deliveries(), 100U);
}

TEST_F(NatTest, SuchAReceiverCanUseAGateway) {
  start(3, 3);
  gateway = 2;
  EXPECT_EQ(deliveries(), 100U);
}

TEST_F(NatTest, SuchAMemberCanBeTheGateway) {
  start(14, 7);
  gateway = 7;
  EXPECT_EQ(deliveries(), 100U);
}

TEST_F(NatTest, AGatewayWithAnswerMembersOnlyRefusesSuchASender) {
  start(3, 1, /*members_only=*/true);
  gateway = 2;
  EXPECT_EQ(deliveries(), 0U);
  EXPECT_EQ(members[1].counters[Counter::broadcasts_relayed], 0U);
  EXPECT_GT(members[1].counters[Counter::drop_stranger], 0U);
}

}  // namespace
}  // namespace gossipod::swim::test
