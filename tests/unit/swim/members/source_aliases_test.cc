// Behind NAT, a suspect's datagrams postpone its verdict although they come from another address.
#include <gtest/gtest.h>

#include <string>

#include "swim/members/source_aliases.h"
#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

class SuspectBehindNat : public testing::Test {
 protected:
  void SetUp() override {
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
  }

  // Member b is suspected and answers no ping, while gossip keeps arriving from `mapped`.
  std::string belief_after_ten_seconds() {
    bench.hear(wire::Suspect{.incarnation = Incarnation{1}, .node = "b", .from = "c"},
               endpoint_of(3));
    for (int step = 0; step < 100; ++step) {
      bench.hear(wire::User{.payload = as_bytes("gossip")}, mapped);
      answer_pings_to(endpoint_of(3), endpoint_of(3));
    }
    return bench.belief("b");
  }
  void answer_pings_to(const Endpoint& member, const Endpoint& source) {
    bench.pass(100ms);
    for (const auto& packet : bench.sent()) {
      const auto* const ping = packet->first<wire::Ping>();
      if (ping != nullptr && packet->to == member) {
        bench.hear(wire::Ack{.sequence = ping->sequence}, source);
      }
    }
  }

  const Endpoint mapped = endpoint_of(99);
  const wire::Ping ping{.node = "a", .source_node = "b"};
  MachineBench bench{product_config()};
};

TEST_F(SuspectBehindNat, IsNotKeptByAnUnknownSender) {
  EXPECT_EQ(belief_after_ten_seconds(), "dead/1");
}

TEST_F(SuspectBehindNat, IsRecognisedAfterItsPing) {
  bench.hear(ping, mapped);
  EXPECT_EQ(belief_after_ten_seconds(), "suspect/1");
}

TEST_F(SuspectBehindNat, IsRecognisedAfterItsAck) {
  bench.node.ping(bench.now, 1, "b");
  answer_pings_to(endpoint_of(2), mapped);
  EXPECT_EQ(belief_after_ten_seconds(), "suspect/1");
}

TEST_F(SuspectBehindNat, IsNotKeptByANamesake) {
  bench.hear(ping, mapped);
  bench.hear_alive("b", 99, 1);
  bench.hear(ping, mapped);
  EXPECT_EQ(belief_after_ten_seconds(), "dead/1");
}

TEST_F(SuspectBehindNat, IsNotKeptByAMemberThatHasThatAddressNow) {
  bench.hear(ping, mapped);
  bench.hear_alive("d", 99, 1);
  bench.hear(wire::Suspect{.incarnation = Incarnation{1}, .node = "b", .from = "d"}, mapped);
  EXPECT_EQ(belief_after_ten_seconds(), "dead/1");
}

TEST(NodeBehindNat, NamesItsAddressInPingsAfterAFailedProbe) {
  MachineBench bench{default_config(), nullptr, 1, nullptr, /*sends_from_local=*/true};
  bench.hear_alive("b", 2, 1);
  bench.pass(4s);
  std::string ports;
  for (const auto& packet : bench.sent()) {
    const auto* const ping = packet->first<wire::Ping>();
    if (ping != nullptr) ports += std::to_string(ping->source_port) + " ";
  }
  EXPECT_TRUE(ports.starts_with("0 ") && ports.ends_with(" 7946 ")) << ports;
}

TEST(SourceAliases, EvictsTheAliasThatWasConfirmedLongestAgo) {
  SourceAliases aliases;
  const auto source = [](int number) {
    Endpoint result = endpoint_of(99);
    result.port = static_cast<std::uint16_t>(number);
    return result;
  };
  for (int number = 1; number <= 1000; ++number) {
    aliases.add(source(number), endpoint_of(2));
    aliases.add(source(1), endpoint_of(3));
  }
  EXPECT_EQ(aliases.resolve(source(1)), endpoint_of(3));
  EXPECT_EQ(aliases.resolve(source(2)), source(2));
  EXPECT_EQ(aliases.resolve(source(1000)), endpoint_of(2));
}

}  // namespace
}  // namespace gossipod::swim::test
