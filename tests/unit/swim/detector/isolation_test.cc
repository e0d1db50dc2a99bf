// An isolated node: the events that it reports, and the updates that it does not gossip.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>

#include "unit/swim/machine_bench.h"
#include "wire/stream_reader.h"

namespace gossipod::swim::test {
namespace {

using namespace std::chrono_literals;

class IsolationTest : public testing::Test {
 protected:
  // The other members answer for ten seconds.
  static void meet(MachineBench& bench, std::uint8_t others) {
    for (std::uint8_t i = 2; i < 2 + others; ++i) bench.hear_alive("m" + std::to_string(i), i, 1);
    bench.live(10s);
    bench.story();
  }
  static Stats stats(const MachineBench& bench) {
    Stats stats;
    bench.node.fill(stats);
    return stats;
  }
  static std::ptrdiff_t count(MachineBench& bench, Event::Kind kind) {
    bench.collect();
    return std::ranges::count(bench.events, kind, &Event::kind);
  }
};

TEST_F(IsolationTest, IsReportedWithinFourIntervalsAndWhenItEnds) {
  for (const int others : {2, 5, 20}) {
    SCOPED_TRACE(others);
    Config config = product_config();
    config.suspicious_timeout = 20s;
    MachineBench bench{config};
    meet(bench, static_cast<std::uint8_t>(others));
    bench.pass(2900ms);
    EXPECT_EQ(stats(bench).isolated, 0u);
    bench.pass(1100ms);
    EXPECT_EQ(stats(bench).isolated, 1u);
    bench.pass(4s);
    EXPECT_EQ(stats(bench).members_alive, 1u);
    EXPECT_EQ(count(bench, Event::Kind::isolated), 1);

    bench.sent();
    bench.live(1100ms);
    EXPECT_EQ(stats(bench).isolated, 0u);
    EXPECT_EQ(stats(bench).members_suspect, 0u);
    EXPECT_EQ(count(bench, Event::Kind::reconnected), 1);
  }
}

TEST_F(IsolationTest, TheOnlyOtherMemberIsNotifiedOfItsSuspicion) {
  MachineBench bench{product_config()};
  meet(bench, 1);
  bench.pass(4s);
  EXPECT_TRUE(std::ranges::any_of(
      bench.sent(), [](const auto& packet) { return packet->template first<wire::Suspect>(); }));
}

TEST_F(IsolationTest, MessagesFromOthersDoNotEndIt) {
  MachineBench bench{product_config()};
  meet(bench, 2);
  for (int i = 0; i < 9; ++i) {
    bench.pass(1s);
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}}, endpoint_of(2));
  }
  EXPECT_EQ(stats(bench).isolated, 1u);
  EXPECT_EQ(stats(bench).members_dead, 1u);  // the sender gets the longest timeout
  EXPECT_EQ(stats(bench).members_suspect, 1u);
}

TEST_F(IsolationTest, ItsSuspicionsAndVerdictsAreNotGossiped) {
  MachineBench bench{product_config()};
  meet(bench, 5);
  bench.pass(20s);
  EXPECT_EQ(stats(bench).members_suspect, 5u);
  for (const auto& packet : bench.sent()) EXPECT_EQ(packet->first<wire::Suspect>(), nullptr);
  // Lifeguard's probes of five members have failed after 1 + 4 + 7 + 8 + 8 s, and 24 s follow.
  bench.pass(32s);
  EXPECT_EQ(count(bench, Event::Kind::dead), 5);
  for (const auto& packet : bench.sent()) EXPECT_EQ(packet->first<wire::Dead>(), nullptr);
}

TEST_F(IsolationTest, ItRemovesMembersAtAboutThePaceOfLifeguard) {
  MachineBench bench{product_config()};
  meet(bench, 99);
  bench.pass(72s);  // the suspicion timeout is 48 s
  EXPECT_GE(count(bench, Event::Kind::dead), 4);
  EXPECT_LE(count(bench, Event::Kind::dead), 12);
}

// Their timeouts end first, so they must not wait behind all the others that are watched.
TEST_F(IsolationTest, MembersThatFailedAProbeArePingedMostOften) {
  MachineBench bench{product_config()};
  meet(bench, 99);
  bench.pass(30s);
  const auto failed = bench.counters[Counter::probes_failed];
  bench.sent();
  bench.pass(10s);
  std::map<std::string, int> pings;
  for (const auto& packet : bench.sent()) {
    if (const auto* ping = packet->first<wire::Ping>()) ++pings[std::string{ping->node}];
  }
  EXPECT_GE(std::ranges::count_if(pings, [](const auto& one) { return one.second >= 20; }), failed);
}

TEST_F(IsolationTest, ItsSuspectsAreAliveInAPushPull) {
  MachineBench bench{product_config()};
  meet(bench, 5);
  bench.pass(6s);
  ASSERT_EQ(stats(bench).members_suspect, 5u);
  bench.streams();
  bench.node.on_stream_message(bench.now, StreamId{1 | StreamId::incoming_bit}, endpoint_of(2),
                               wire::PushPull{});
  const auto orders = bench.streams();
  wire::StreamReader reader;
  ASSERT_EQ(reader.read(*orders.at(0).bytes), wire::StreamReader::Status::message);
  wire::Records records{std::get<wire::PushPull>(reader.message())};
  int alive = 0;
  while (const auto record = records.next()) alive += record->state == 0 ? 1 : 0;
  EXPECT_EQ(alive, 6);
}

TEST_F(IsolationTest, ALostMemberThatAnswersIsJoinedAtOnce) {
  MachineBench bench{product_config()};
  meet(bench, 1);
  bench.pass(10min);
  ASSERT_EQ(bench.belief("m2"), "none");
  EXPECT_EQ(stats(bench).isolated, 1u);
  bench.sent();
  const auto before = bench.counters[Counter::push_pulls];
  bench.live(1s);
  EXPECT_EQ(bench.counters[Counter::push_pulls], before + 1);
}

TEST_F(IsolationTest, ItEndsWhenNoMemberIsExpectedToReturn) {
  MachineBench bench{product_config()};
  meet(bench, 1);
  bench.pass(10s);
  EXPECT_EQ(bench.story(), "suspect m2, isolated a, dead m2");
  bench.node.remove(bench.now, 0, "m2");
  EXPECT_EQ(bench.story(), "reconnected a");
}

TEST_F(IsolationTest, ItIsReportedEvenIfAllOthersAreDeadAlready) {
  Config config = product_config();
  config.suspicious_timeout = 500ms;
  MachineBench bench{config};
  meet(bench, 1);
  bench.pass(4s);
  EXPECT_EQ(bench.story(), "suspect m2, dead m2, isolated a");
}

TEST_F(IsolationTest, ANodeWhoseOthersHaveLeftIsOnlyAlone) {
  MachineBench bench{product_config()};
  meet(bench, 1);
  bench.hear_dead("m2", 1, "m2");
  bench.pass(1min);
  EXPECT_EQ(bench.story(), "leave m2");
}

TEST_F(IsolationTest, TheLastMemberThatAnswersMayHaveReusedAnAddress) {
  MachineBench bench{product_config()};
  meet(bench, 99);
  bench.hear_alive("new", 200, 1);
  bool alone = false;  // from its first answer on, only the new member answers
  for (int step = 0; step < 20'000; ++step) {
    bench.pass(10ms);
    for (const auto& packet : bench.sent()) {
      const auto* ping = packet->first<wire::Ping>();
      if (ping == nullptr || (alone && ping->node != "new")) continue;
      alone = ping->node == "new";
      bench.hear(wire::Ack{.sequence = ping->sequence}, packet->to);
      if (alone) bench.hear_alive("old", 200, 1);  // its predecessor, from somebody's gossip
    }
  }
  ASSERT_TRUE(alone);
  EXPECT_EQ(count(bench, Event::Kind::isolated), 0);
}

TEST_F(IsolationTest, OurOwnStallIsNoIsolation) {
  MachineBench bench{product_config()};
  meet(bench, 3);
  bench.now += 1min;
  bench.node.on_deadline(bench.now);
  bench.live(5s);
  EXPECT_EQ(bench.story(), "");
}

TEST_F(IsolationTest, WithoutSelfDoubtVerdictsAreGossipedAsMemberlistDoes) {
  Config config = product_config();
  config.self_doubt = false;
  MachineBench bench{config};
  meet(bench, 2);
  bench.pass(20s);
  EXPECT_EQ(count(bench, Event::Kind::isolated), 0);
  EXPECT_TRUE(std::ranges::any_of(
      bench.sent(), [](const auto& packet) { return packet->template first<wire::Dead>(); }));
}

}  // namespace
}  // namespace gossipod::swim::test
