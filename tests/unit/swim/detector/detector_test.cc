// Confirmation probes (UDP, indirect and TCP), and the decisions that follow from them.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

using namespace std::chrono_literals;

// Node a detects that b does not answer, with c, d and e as helpers. All run gossipod.
class DetectorTest : public testing::Test {
 protected:
  static Config checking() {
    Config config = product_config();
    config.push_pull_interval = Duration{0};
    config.verification = false;
    return config;
  }

  void meet() {
    for (std::uint8_t i = 2; i <= 5; ++i) {
      bench.hear_alive(std::string(1, static_cast<char>('a' + i - 1)), i, 1);
      bench.let_compare(i);
    }
    bench.streams();
    bench.story();
  }

  // Advances time. The helpers respond, and b does not.
  enum class Others : std::uint8_t { nack, refuse, veto, silent };
  void pass(Duration span, Others others, bool refuses_us) {
    for (const TimePoint end = bench.now + span; bench.now < end;) {
      answer(others, refuses_us);
      bench.pass(5ms);
    }
  }
  void answer(Others others, bool refuses_us) {
    for (const StreamOrder& order : bench.streams()) {
      if (order.kind != StreamOrder::Kind::open || order.peer.endpoint != endpoint_of(2)) continue;
      if (refuses_us) bench.node.on_stream_refused(bench.now, order.stream);
      const Error failed{Errc::connection_failed, {}, "failed"};
      bench.node.on_stream_closed(bench.now, order.stream, &failed);
    }
    for (const auto& packet : bench.sent()) {
      const auto* ping = packet->first<wire::Ping>();
      const auto* request = packet->first<wire::IndirectPing>();
      deaths_sent += packet->first<wire::Dead>() != nullptr ? 1 : 0;
      suspicions_sent += packet->first<wire::Suspect>() != nullptr ? 1 : 0;
      if (ping != nullptr && packet->to != endpoint_of(2)) {
        const auto same = bench.digest();
        bench.hear(wire::Ack{.sequence = ping->sequence, .digest = same}, packet->to);
      }
      if (request == nullptr || others == Others::silent) continue;
      const std::uint8_t refused = others == Others::refuse ? 1 : others == Others::veto ? 2 : 0;
      const auto same = bench.digest();
      bench.hear(wire::Nack{.sequence = request->sequence, .digest = same, .refused = refused},
                 packet->to);
    }
  }
  // Until b has failed a probe.
  void find_out(Others others, bool refuses_us) {
    for (int i = 0; i < 2000 && bench.counters[Counter::checks] == 0; ++i) {
      pass(5ms, others, refuses_us);
    }
    ASSERT_EQ(bench.counters[Counter::checks], 1u);
  }
  [[nodiscard]] std::uint64_t count(Counter counter) const { return bench.counters[counter]; }

  MachineBench bench{checking()};
  int deaths_sent = 0;
  int suspicions_sent = 0;
};

// No bond was closed, so a firewall may hide a process that is only paused.
TEST_F(DetectorTest, AMemberThatRefusesAllConnectionsGetsLongerThanASilentHost) {
  meet();
  find_out(Others::refuse, true);
  pass(500ms, Others::refuse, true);
  EXPECT_EQ(bench.story(), "");
  pass(400ms, Others::refuse, true);
  EXPECT_EQ(bench.story(), "suspect b");
  bench.hear_suspect("b", 1, "c");
  bench.hear_suspect("b", 1, "d");
  pass(3500ms, Others::refuse, true);
  EXPECT_EQ(bench.story(), "");
  pass(500ms, Others::refuse, true);
  EXPECT_EQ(bench.belief("b"), "dead/1");
  EXPECT_EQ(count(Counter::refusals), 1u);
}

TEST_F(DetectorTest, TheEventCarriesTheEvidence) {
  meet();
  find_out(Others::refuse, true);
  pass(26s, Others::refuse, true);
  bench.collect();
  const auto died = std::ranges::find(bench.events, Event::Kind::dead, &Event::kind);
  ASSERT_NE(died, bench.events.end());
  EXPECT_EQ(died->evidence, Evidence::refused);
  EXPECT_EQ(died->cause, Cause::suspicion);
}

TEST_F(DetectorTest, AnAckAfterARefusalIsCounted) {
  meet();
  find_out(Others::refuse, true);
  pass(100ms, Others::refuse, true);
  bench.live(1s);
  EXPECT_EQ(bench.story(), "");
  EXPECT_EQ(count(Counter::pardons), 1u);
}

// The bond may be half-open.
TEST_F(DetectorTest, AnOpenBondDoesNotDelayTheSuspicionTimeout) {
  meet();
  find_out(Others::veto, true);
  pass(3s, Others::veto, true);
  EXPECT_EQ(bench.story(), "suspect b");
  EXPECT_GE(count(Counter::vetoes), 1u);
  bench.hear_suspect("b", 1, "c");
  bench.hear_suspect("b", 1, "d");
  pass(2s, Others::veto, true);
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

TEST_F(DetectorTest, ARefusalThatOnlyWeSeeIsNoProof) {
  meet();
  find_out(Others::silent, true);
  pass(20s, Others::silent, true);
  EXPECT_EQ(bench.belief("b"), "suspect/1");
}

TEST_F(DetectorTest, AVerdictWithoutAWitnessIsNotGossipedAsADeath) {
  meet();
  find_out(Others::silent, true);
  pass(26s, Others::silent, true);
  EXPECT_EQ(bench.belief("b"), "dead/1");
  EXPECT_EQ(deaths_sent, 0);
}

// Without a witness, two failed checks while others answer make a suspicion public.
TEST_F(DetectorTest, ChecksInterruptedByLocalStallsGossipNoSuspicion) {
  meet();
  find_out(Others::silent, false);
  for (std::uint64_t checks = 2; checks <= 4; ++checks) {
    bench.now += 5s;
    bench.node.on_deadline(bench.now);
    for (int i = 0; i < 2000 && count(Counter::checks) < checks; ++i) {
      pass(5ms, Others::silent, false);
    }
  }
  EXPECT_EQ(bench.belief("b"), "suspect/1");
  EXPECT_EQ(suspicions_sent, 0);
}

TEST_F(DetectorTest, AVerdictWithAWitnessIsGossiped) {
  meet();
  find_out(Others::nack, false);
  pass(26s, Others::nack, false);
  EXPECT_GT(deaths_sent, 0);
}

TEST_F(DetectorTest, ASilentHostIsSuspectedAfterACheck) {
  meet();
  find_out(Others::nack, false);
  EXPECT_EQ(bench.story(), "");
  pass(700ms, Others::nack, false);
  EXPECT_EQ(bench.story(), "suspect b");
  bench.hear_suspect("b", 1, "c");
  bench.hear_suspect("b", 1, "d");
  pass(2s, Others::nack, false);
  EXPECT_EQ(bench.belief("b"), "suspect/1");
  pass(2s, Others::nack, false);
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

TEST_F(DetectorTest, AnAckEndsTheCheckWithoutAnEvent) {
  meet();
  find_out(Others::nack, false);
  for (const auto& packet : bench.sent()) {
    const auto* ping = packet->first<wire::Ping>();
    if (ping == nullptr || packet->to != endpoint_of(2)) continue;
    bench.hear(wire::Ack{.sequence = ping->sequence}, packet->to);
  }
  EXPECT_EQ(count(Counter::checks_answered), 1u);
  EXPECT_EQ(bench.story(), "");
}

TEST_F(DetectorTest, AnAckThatCrossesOurAccusationRestartsTheSuspicion) {
  meet();
  find_out(Others::nack, false);
  std::optional<SequenceNumber> sequence;
  while (bench.belief("b") == "alive/1") {
    bench.collect();
    for (const auto& packet : bench.outbox) {
      const auto* ping = packet->first<wire::Ping>();
      if (ping != nullptr && packet->to == endpoint_of(2) && !sequence) sequence = ping->sequence;
    }
    pass(5ms, Others::nack, false);
  }
  ASSERT_TRUE(sequence);
  bench.hear(wire::Ack{.sequence = sequence.value_or(SequenceNumber{})}, endpoint_of(2));
  EXPECT_EQ(count(Counter::suspects_answered), 1u);
}

TEST(Stalls, AnAckThatWaitedInOurSocketCounts) {
  Config config = product_config();
  config.verification = false;
  MachineBench bench{config};
  for (std::uint8_t i = 2; i <= 5; ++i) bench.hear_alive("m" + std::to_string(i), i, 1);
  bench.live(5s);
  bench.hear_suspect("m2", 1, "m3");
  bench.live(1990ms);
  bench.pass(10ms);
  ASSERT_EQ(bench.counters[Counter::last_calls], 1u);
  const auto sent = bench.sent();
  bench.now += 20s;
  bench.node.on_deadline(bench.now);
  for (const auto& packet : sent) {
    const auto* ping = packet->first<wire::Ping>();
    if (ping != nullptr) bench.hear(wire::Ack{.sequence = ping->sequence}, packet->to);
  }
  EXPECT_EQ(bench.counters[Counter::suspects_answered], 1u);
}

TEST(Verification, TheFirstFinalProbeIsAFullCheck) {
  for (const bool verification : {true, false}) {
    Config config = product_config();
    config.verification = verification;
    config.last_calls = false;
    MachineBench bench{config};
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
    bench.live(5s);
    bench.hear_suspect("b", 1, "c");
    bench.live(2100ms);
    EXPECT_EQ(bench.counters[Counter::checks], verification ? 1u : 0u);
    EXPECT_EQ(bench.counters[Counter::last_calls], 0u);
  }
}

TEST_F(DetectorTest, APacketFromTheSuspectPostponesTheVerdictUpToTheLongestTimeout) {
  meet();
  find_out(Others::nack, false);
  pass(1s, Others::nack, false);
  bench.hear_suspect("b", 1, "c");
  bench.hear_suspect("b", 1, "d");
  for (int seconds = 1; seconds <= 25; ++seconds) {
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}}, endpoint_of(2));
    pass(1s, Others::nack, false);
    EXPECT_TRUE(seconds > 22 || bench.belief("b") == "suspect/1") << seconds;
  }
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

TEST_F(DetectorTest, APingFromTheSameNameAtAnotherAddressPostponesNothing) {
  meet();
  find_out(Others::nack, false);
  pass(1s, Others::nack, false);
  bench.hear_suspect("b", 1, "c");
  bench.hear_suspect("b", 1, "d");
  for (int seconds = 1; seconds <= 3; ++seconds) {
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}, .source_node = "b"}, endpoint_of(8));
    pass(1s, Others::nack, false);
  }
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

TEST_F(DetectorTest, PacketsFromAnAddressThatAnotherMemberClaimsPostponeNothing) {
  meet();
  find_out(Others::nack, false);
  pass(1s, Others::nack, false);
  bench.hear_suspect("b", 1, "c");
  bench.hear_suspect("b", 1, "d");
  bench.hear_alive("d", 2, 1);  // it has restarted at the address of b
  for (int seconds = 1; seconds <= 3; ++seconds) {
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}}, endpoint_of(2));
    pass(1s, Others::nack, false);
  }
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

TEST_F(DetectorTest, ADisputeEndsWhenTheRivalHasMovedAndAnotherMemberHasItsAddress) {
  meet();
  bench.hear_alive("d", 2, 1);
  bench.hear_dead("d", 1, "d");
  bench.hear_alive("d", 9, 2);
  bench.hear_alive("f", 4, 1);
  find_out(Others::nack, false);
  pass(1s, Others::nack, false);
  bench.hear_suspect("b", 1, "c");
  bench.hear_suspect("b", 1, "d");
  for (int seconds = 1; seconds <= 3; ++seconds) {
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}}, endpoint_of(2));
    pass(1s, Others::nack, false);
  }
  EXPECT_EQ(bench.belief("b"), "suspect/1");
}

// With an empty gossip queue the tick lies in the past, which must not count as a stall.
TEST_F(DetectorTest, ARefusalAfterAnIdlePeriodIsNotAStall) {
  meet();
  for (int i = 0; i < 100; ++i) {
    for (const auto& packet : bench.sent()) {
      if (const auto* ping = packet->first<wire::Ping>()) {
        const auto same = bench.digest();
        bench.hear(wire::Ack{.sequence = ping->sequence, .digest = same}, packet->to);
      }
    }
    bench.pass(100ms);
  }
  find_out(Others::refuse, true);
  pass(26s, Others::refuse, true);
  EXPECT_EQ(count(Counter::late_turns), 0u);
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

}  // namespace
}  // namespace gossipod::swim::test
