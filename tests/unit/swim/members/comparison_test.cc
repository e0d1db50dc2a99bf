// Digests reveal missed updates, which are then resent. Members without digests get recent changes
// a few more times.
#include <gtest/gtest.h>

#include <functional>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

using Bytes4 = std::array<std::uint8_t, 4>;

std::string describe(const Sent& packet) {
  std::string text;
  for (const wire::Message& message : packet.messages) {
    if (const auto* m = std::get_if<wire::Alive>(&message)) {
      text += "alive " + std::string{m->node} + "/" + std::to_string(m->incarnation.value()) + " ";
    } else if (const auto* s = std::get_if<wire::Suspect>(&message)) {
      text += "suspect " + std::string{s->node} + " by " + std::string{s->from} + " ";
    } else if (const auto* d = std::get_if<wire::Dead>(&message)) {
      text += "dead " + std::string{d->node} + " by " + std::string{d->from} + " ";
    }
  }
  return text;
}

class ComparisonTest : public testing::Test {
 protected:
  // The node knows b, c and d, and its gossip queue is empty.
  void SetUp() override {
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
    bench.hear_alive("d", 4, 1);
    for (int i = 0; i < 20; ++i) bench.provoke();
    bench.pass(60s);
  }
  // Returns the ack to a ping with this digest.
  std::unique_ptr<Sent> ping(Bytes digest, std::uint8_t from = 2) {
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}, .digest = digest}, endpoint_of(from));
    auto all = bench.sent();
    EXPECT_EQ(all.size(), 1u);
    return std::move(all.front());
  }
  // Drains the gossip queue.
  void drain_gossip() {
    for (int i = 0; i < 20; ++i) bench.provoke();
  }
  static Config quiet() {
    Config config = default_config();
    config.probing_interval = 24h;
    return config;
  }
  MachineBench bench{quiet()};
};

TEST_F(ComparisonTest, EqualDigestsAreAcknowledgedInOneByte) {
  const auto ack = ping(bench.digest());
  ASSERT_EQ(ack->messages.size(), 1u);
  EXPECT_EQ(ack->first<wire::Ack>()->digest.size(), 1u);
  EXPECT_EQ(bench.counters[Counter::differences_found], 0u);
}

TEST_F(ComparisonTest, APingWithoutADigestGetsNone) {
  const auto ack = ping({});
  EXPECT_EQ(ack->first<wire::Ack>()->digest.size(), 0u);
  const Bytes4 five{1, 2, 3, 4};
  EXPECT_EQ(ping(Bytes{five}.first(3))->first<wire::Ack>()->digest.size(), 0u);  // invalid length
}

TEST_F(ComparisonTest, TheAckCarriesMissedUpdates) {
  const Bytes4 before = bench.digest();
  bench.hear_alive("c", 3, 2, "new");
  drain_gossip();
  const auto ack = ping(before);
  EXPECT_EQ(describe(*ack), "alive c/2 ");
  const Bytes4 now = bench.digest();
  EXPECT_TRUE(std::ranges::equal(ack->first<wire::Ack>()->digest, now));
  EXPECT_EQ(describe(*ping(now)), "");
  EXPECT_EQ(bench.counters[Counter::differences_found], 1u);
  EXPECT_EQ(bench.counters[Counter::differences_explained], 1u);
  EXPECT_EQ(bench.counters[Counter::changes_told_again], 1u);
}

TEST_F(ComparisonTest, ResentDeathsKeepTheirReporterAndOldOnesBecomeSuspicions) {
  const Bytes4 before = bench.digest();
  bench.hear_dead("c", 1, "d");
  drain_gossip();
  EXPECT_EQ(describe(*ping(before)), "dead c by d ");
  bench.config.gossip_to_the_dead = 1h;
  bench.now += 11s;
  EXPECT_EQ(describe(*ping(before)), "suspect c by d ");
}

TEST_F(ComparisonTest, ResendsOnlyTheLatestUpdateOfAMember) {
  const Bytes4 before = bench.digest();
  bench.hear_alive("c", 3, 2, "new");
  bench.hear_alive("c", 3, 3, "newer");
  drain_gossip();
  EXPECT_EQ(describe(*ping(before)), "alive c/3 ");
}

TEST_F(ComparisonTest, ResendsAreRateLimitedAndOnlyForMembers) {
  const Bytes4 before = bench.digest();
  bench.hear_alive("c", 3, 2, "new");
  drain_gossip();
  int explained = 0;
  for (int i = 0; i < 100; ++i) explained += describe(*ping(before, 2)).empty() ? 0 : 1;
  EXPECT_EQ(explained, 16);
  bench.now += 1s;
  EXPECT_TRUE(describe(*ping(before, 99)).empty());
  EXPECT_EQ(ping(before, 99)->first<wire::Ack>()->digest.size(), 0u);
  EXPECT_FALSE(describe(*ping(before, 2)).empty());
}

TEST_F(ComparisonTest, MembersWithoutDigestsGetRecentChanges) {
  ping({}, 4);  // a member without digests
  bench.hear_alive("c", 3, 2, "new");
  drain_gossip();
  EXPECT_EQ(describe(*ping({}, 4)), "alive c/2 ");
  EXPECT_EQ(describe(*ping({}, 3)), "");  // the update is about the receiver
  EXPECT_EQ(describe(*ping(bench.digest(), 2)), "");
  bench.now += 31s;
  EXPECT_EQ(describe(*ping({}, 4)), "");
}

// A peer whose ack differs gets the missed updates in a separate packet, unless the rest of its
// packet shows that this node was the one behind.
TEST(Comparison, ResendsAfterAnAckOnlyIfThePeerIsBehind) {
  MachineBench bench;
  MachineBench other;
  const auto hear_both = [&](std::string_view name, std::uint8_t last, std::uint32_t incarnation) {
    bench.hear_alive(name, last, incarnation);
    for (int i = 0; i < 10; ++i) bench.provoke();
    other.hear_alive(name, last, incarnation);
  };
  // Answers the next ping to b with the digest of `other`, then runs `more`.
  const auto corrected = [&](const std::function<void()>& more) {
    std::unique_ptr<Sent> asked;
    while (!asked) {
      bench.pass(10ms);
      for (auto& packet : bench.sent()) {
        const auto* ping = packet->first<wire::Ping>();
        if (ping == nullptr) continue;
        if (packet->to == endpoint_of(2)) {
          asked = std::move(packet);
        } else {
          bench.hear(wire::Ack{.sequence = ping->sequence}, packet->to);
        }
      }
    }
    const auto* question = asked->first<wire::Ping>();
    EXPECT_TRUE(std::ranges::equal(question->digest, bench.digest()));
    const Bytes4 theirs = other.digest();
    bench.node.on_message(bench.now, {asked->to, bench.now},
                          wire::Ack{.sequence = question->sequence, .digest = theirs});
    more();
    std::string text;
    for (const auto& packet : bench.sent()) text += describe(*packet);
    return text;
  };
  hear_both("b", 2, 1);
  EXPECT_EQ(corrected([] {}), "");
  other.hear_alive("x", 20, 1);
  EXPECT_EQ(corrected([&] { bench.hear_alive("x", 20, 1); }), "");
  for (int i = 0; i < 10; ++i) bench.provoke();
  bench.hear_alive("x", 20, 2);
  for (int i = 0; i < 10; ++i) bench.provoke();
  EXPECT_EQ(corrected([] {}), "alive x/2 ");
}

// With permanently different views and one change per second, push-pulls are limited to an initial
// burst and the periodic rate of one per 30 s.
TEST(Comparison, LastingDifferencesCostLittle) {
  for (const bool changes : {false, true}) {
    Config config = default_config();
    config.push_pull_interval = 30s;
    MachineBench bench{config};
    for (std::uint8_t i = 2; i < 12; ++i) bench.hear_alive("m" + std::to_string(i), i, 1);
    std::size_t dialled = 0;
    for (int i = 0; i < 30'000; ++i) {
      bench.pass(10ms);
      if (changes && i % 100 == 0) bench.hear_alive("m3", 3, 2 + static_cast<std::uint32_t>(i));
      for (const auto& packet : bench.sent()) {
        const auto* ping = packet->first<wire::Ping>();
        if (ping == nullptr) continue;
        Bytes4 other = bench.digest();
        other[0] ^= 0x5a;
        bench.hear(wire::Ack{.sequence = ping->sequence, .digest = other}, packet->to);
      }
      dialled += bench.streams().size();
    }
    EXPECT_GT(dialled, 10u);
    EXPECT_LE(dialled, 10u + 10 + 4);  // periodic ones also run, as no digest matches
  }
}

TEST_F(ComparisonTest, DigestsAreIgnoredWhenDisabled) {
  Config config = default_config();
  config.eager_gossip = false;
  MachineBench old{config};
  old.hear_alive("b", 2, 1);
  old.hear(wire::Ping{.sequence = SequenceNumber{7}, .digest = Bytes4{}}, endpoint_of(2));
  const auto sent = old.sent();
  ASSERT_EQ(sent.size(), 1u);
  EXPECT_EQ(sent.front()->first<wire::Ack>()->digest.size(), 0u);
  EXPECT_EQ(old.counters[Counter::differences_found], 0u);
}

}  // namespace
}  // namespace gossipod::swim::test
