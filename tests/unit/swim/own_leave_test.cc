// A leave from the member itself applies at once, even if NAT has changed its source address.
#include <gtest/gtest.h>

#include <set>
#include <span>
#include <string>
#include <variant>

#include "unit/swim/machine_bench.h"
#include "unit/swim/said.h"

namespace gossipod::swim::test {
namespace {

class OwnLeave : public testing::Test {
 protected:
  // Member c is missing, so a datagram from an unknown address may have crossed a partition.
  void SetUp() override {
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
    bench.hear(wire::Dead{.incarnation = Incarnation{1}, .node = "c", .from = "c"}, endpoint_of(3));
    ASSERT_EQ(bench.belief("c"), "left/1");
  }

  const Endpoint mapped = endpoint_of(99);
  const wire::Dead leave{.incarnation = Incarnation{1}, .node = "b", .from = "b"};
  const wire::Ping ping{.node = "a", .source_node = "b"};
  MachineBench bench{product_config()};
};

TEST_F(OwnLeave, AppliesAtOnceFromAnUnknownAddress) {
  for (const bool sends_from_local : {false, true}) {
    Config config = product_config();
    config.name = sends_from_local ? "d" : "e";
    MachineBench leaver{config, nullptr, 2, nullptr, sends_from_local};
    leaver.hear_alive("a", 5, 1);
    bench.hear_alive(config.name, 1, 1);
    leaver.node.leave(leaver.now, 1);
    leaver.pass(1ms);
    for (const auto& packet : leaver.sent()) {
      bench.hear(packet->messages.front(), mapped);
      for (const auto& message : std::span{packet->messages}.subspan(1)) {
        bench.hear_behind(message, mapped);
      }
    }
    EXPECT_EQ(bench.belief(config.name), "left/1");
  }
}

TEST_F(OwnLeave, IsSentToEveryMemberOfASmallCluster) {
  for (std::uint8_t number = 4; number <= 50; ++number) {
    bench.hear_alive(std::to_string(number), number, 1);
  }
  bench.sent();
  bench.node.leave(bench.now, 1);
  bench.pass(1ms);
  std::set<std::string> told;
  for (const auto& packet : bench.sent()) {
    const auto* const sent_ping = packet->first<wire::Ping>();
    if (sent_ping != nullptr && std::holds_alternative<wire::Dead>(packet->messages.front())) {
      told.emplace(sent_ping->node);
    }
  }
  EXPECT_EQ(told.size(), 48U);
}

TEST_F(OwnLeave, APingInAnotherDatagramProvesNothing) {
  bench.hear(leave, mapped);
  bench.hear(ping, mapped);
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(OwnLeave, APingOfAnotherMemberProvesNothing) {
  bench.hear(leave, mapped);
  bench.hear_behind(wire::Ping{.node = "a", .source_node = "c"}, mapped);
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(OwnLeave, ANamesakeThatAdvertisesAnotherAddressProvesNothing) {
  wire::Ping from_namesake = ping;
  from_namesake.source_address = mapped.address();
  from_namesake.source_port = mapped.port;
  bench.hear(leave, mapped);
  bench.hear_behind(from_namesake, mapped);
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(OwnLeave, StillWaitsAfterANameConflict) {
  bench.hear_alive("b", 99, 1);
  bench.hear(leave, mapped);
  bench.hear_behind(ping, mapped);
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(OwnLeave, StillWaitsIfItWasInTheSocketDuringAStall) {
  const TimePoint arrived = bench.now;
  bench.live(10s);
  bench.node.on_message(bench.now, {mapped, arrived}, leave);
  bench.node.on_message(bench.now, {mapped, arrived, true}, ping);
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(OwnLeave, IsReportedToAMemberThatHasRestartedWhileItWaited) {
  MachineBench restarted{[] {
    Config config = product_config();
    config.name = "b";
    return config;
  }()};
  bench.hear(leave, mapped);
  bench.pass(2s);
  ASSERT_EQ(bench.belief("b"), "left/1");
  bench.sent();
  bench.hear(ping, mapped);
  for (const auto& packet : bench.sent()) {
    for (const auto& message : packet->messages) restarted.hear(message);
  }
  EXPECT_EQ(restarted.belief("b"), "alive/2");
}

// A Serf agent that is told that its name is alive elsewhere holds a vote, and may quit.
TEST_F(OwnLeave, IsInTheResponseToTheMembersJoinFromANewAddress) {
  bench.hear(leave, mapped);
  bench.streams();
  hear(bench, incoming, encode(true, {{"b"}}));
  const auto orders = bench.streams();
  ASSERT_FALSE(orders.empty());
  wire::StreamReader reader;
  ASSERT_EQ(reader.read(*orders.front().bytes), wire::StreamReader::Status::message);
  wire::Records records{std::get<wire::PushPull>(reader.message())};
  auto record = records.next();
  while (record && record->name != "b") record = records.next();
  ASSERT_TRUE(record);
  EXPECT_EQ(record->state, static_cast<std::int64_t>(MemberState::left));
}

}  // namespace
}  // namespace gossipod::swim::test
