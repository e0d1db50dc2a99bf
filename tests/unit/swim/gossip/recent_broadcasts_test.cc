// If all members support digests, broadcasts are sent less often, with shorter marks, and are
// resent to members that missed them.
#include "swim/gossip/recent_broadcasts.h"

#include <gtest/gtest.h>

#include "swim/gossip/broadcast_number.h"
#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

using Ids = std::vector<std::uint8_t>;

std::string hex(Bytes bytes) {
  std::string text;
  for (const std::uint8_t byte : bytes) {
    constexpr std::string_view digits = "0123456789abcdef";
    text += digits[byte >> 4];
    text += digits[byte & 15];
  }
  return text;
}

TEST(BroadcastNumber, MatchesTheReferenceValues) {
  EXPECT_EQ(broadcast_number(1, {}), 0x00000001'00000000);
  EXPECT_EQ(broadcast_number(0x7fffffff, as_bytes("hello")), 0x7fffffff2a43b721);
  EXPECT_EQ(broadcast_number(5, as_bytes("a message of some length")), 0x574405ef5);
}

TEST(BroadcastNumber, TheShortMarkHasNineBytes) {
  std::array<std::uint8_t, 40> room{};
  wire::Writer out{room};
  wire::encode(out, mark_of(broadcast_number(0x12345678, as_bytes("hello")), true));
  EXPECT_EQ(hex(Bytes{room}.first(out.size())), "0b81a142d212345678");
}

class RecentBroadcastsTest : public testing::Test {
 protected:
  // Members 2 to 4 all support digests.
  void SetUp() override {
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
    bench.hear_alive("d", 4, 1);
    bench.let_compare(2);
    for (int i = 0; i < 20; ++i) bench.provoke();
  }
  std::unique_ptr<Sent> ping(std::uint8_t from, Bytes ids) {
    const auto same = bench.digest();
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}, .digest = same, .broadcasts = ids},
               endpoint_of(from));
    auto all = bench.sent();
    EXPECT_EQ(all.size(), 1u);
    return std::move(all.front());
  }
  // Describes a packet's broadcasts with their marks: "hello/5", "hello/5 long".
  static std::string describe(const Sent& packet) {
    std::string text;
    std::string mark;
    for (const wire::Message& message : packet.messages) {
      if (const auto* nack = std::get_if<wire::Nack>(&message)) {
        mark = nack->broadcast_id != 0 ? std::to_string(nack->broadcast_id)
                                       : std::to_string(broadcast_id(nack->broadcast)) + " long";
      }
      if (const auto* user = std::get_if<wire::User>(&message)) {
        text += (text.empty() ? "" : ", ") + std::string{as_text(user->payload)} + "/" + mark;
      }
    }
    return text;
  }
  void hear_short(std::string_view data, std::uint32_t id, std::uint8_t from) {
    bench.hear(wire::Nack{.broadcast_id = id}, endpoint_of(from));
    bench.hear(wire::User{.payload = as_bytes(data)}, endpoint_of(from));
  }
  MachineBench bench;
};

TEST_F(RecentBroadcastsTest, BothMarksIdentifyTheSameBroadcast) {
  bench.story();
  hear_short("hello", 5, 2);
  bench.hear(wire::Nack{.broadcast = broadcast_number(5, as_bytes("hello"))}, endpoint_of(3));
  bench.hear(wire::User{.payload = as_bytes("hello")}, endpoint_of(3));
  EXPECT_EQ(bench.story(), "message");
  hear_short("hallo", 5, 2);  // same id, different payload
  EXPECT_EQ(bench.story(), "message");
}

TEST_F(RecentBroadcastsTest, ResendsAMissedBroadcast) {
  hear_short("hello", 5, 2);
  const Ids known{0, 0, 0, 5};
  for (std::uint8_t i = 10; i < 14; ++i) ping(i, known);  // four times are enough
  EXPECT_EQ(describe(*ping(4, known)), "");
  EXPECT_EQ(describe(*ping(4, {})), "hello/5");
  EXPECT_EQ(describe(*ping(4, {})), "hello/5");  // it may have been lost
  bench.now += 6s;
  EXPECT_EQ(describe(*ping(4, {})), "");
}

TEST_F(RecentBroadcastsTest, TheAckReportsAMissedBroadcast) {
  const Ids theirs{0, 0, 0, 5, 0, 0, 0, 6};
  EXPECT_EQ(hex(ping(2, theirs)->first<wire::Ack>()->broadcasts), "00000000");
  hear_short("hello", 5, 2);
  EXPECT_EQ(hex(ping(2, theirs)->first<wire::Ack>()->broadcasts), "00000005");
  hear_short("you", 6, 2);
  EXPECT_EQ(hex(ping(2, theirs)->first<wire::Ack>()->broadcasts), "");
  bench.now += 6s;  // not kept any more, but known
  EXPECT_EQ(hex(ping(2, theirs)->first<wire::Ack>()->broadcasts), "");
}

TEST_F(RecentBroadcastsTest, ResendsTheRightBroadcastAfterAnEviction) {
  Ids known;
  for (std::uint8_t i = 1; i <= 16; ++i) {
    hear_short("number " + std::to_string(i), i, 2);
    if (i != 6) known.insert(known.end(), {0, 0, 0, i});
  }
  for (std::uint8_t i = 10; i < 30; ++i) ping(i, known);
  const auto same = bench.digest();
  bench.hear(wire::Ping{.sequence = SequenceNumber{7}, .digest = same, .broadcasts = known},
             endpoint_of(4));
  hear_short("new", 17, 4);  // evicts the first before the ack is written
  // The gossip queue contributes the new broadcast and the evicted one.
  EXPECT_EQ(describe(*bench.sent().front()), "new/17, number 1/1, number 6/6");
}

TEST_F(RecentBroadcastsTest, DoesNotResendToNonMembers) {
  hear_short("hello", 5, 2);
  const Ids known{0, 0, 0, 5};
  for (std::uint8_t i = 10; i < 14; ++i) ping(i, known);
  EXPECT_EQ(describe(*ping(99, {})), "");
}

struct LongAck : Delegate {
  std::vector<std::uint8_t> payload;
  Bytes ack_payload() noexcept override { return payload; }
};

TEST(RecentBroadcasts, IdsNeverDisplaceAnAck) {
  for (std::size_t size = 1250; size < 1400; size += 10) {
    LongAck delegate;
    delegate.payload.resize(size);
    MachineBench bench{default_config(), &delegate};
    bench.hear_alive("b", 2, 1);
    for (int i = 0; i < 16; ++i) bench.node.broadcast(bench.now, 0, as_bytes("hello"));
    bench.sent();
    const auto same = bench.digest();
    const Ids unknown{9, 9, 9, 9};
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}, .digest = same, .broadcasts = unknown},
               endpoint_of(2));
    const auto sent = bench.sent();
    ASSERT_EQ(sent.size(), 1u) << size;
    EXPECT_NE(sent.front()->first<wire::Ack>(), nullptr) << size;
  }
}

TEST(RecentBroadcasts, IdsNeverDisplaceAPing) {
  for (std::size_t length = 150; length < 250; length += 10) {
    Config config = default_config();
    config.packet_bytes = 512;
    config.name = std::string(length, 'a');
    MachineBench bench{config};
    bench.hear_alive(std::string(length, 'b'), 2, 1);
    for (int i = 0; i < 16; ++i) bench.node.broadcast(bench.now, 0, as_bytes("hello"));
    std::array<std::uint8_t, 512> small{};
    for (int i = 0; i < 100; ++i) {
      bench.node.on_deadline(bench.now += 10ms);
      while (bench.node.poll_transmit(bench.now, small)) continue;
    }
    EXPECT_EQ(bench.counters[Counter::packets_not_sent], 0u) << length;
  }
}

// The first release uses fully random numbers, which have no short mark.
TEST_F(RecentBroadcastsTest, AnOldNumberKeepsItsMark) {
  bench.hear(wire::Nack{.broadcast = 0x0000'0005'1234'5678}, endpoint_of(3));
  bench.hear(wire::User{.payload = as_bytes("hello")}, endpoint_of(3));
  EXPECT_EQ(describe(*ping(2, {})), "hello/5 long");
}

TEST_F(RecentBroadcastsTest, MembersWithoutDigestsGetTheLongMark) {
  hear_short("hello", 5, 2);
  EXPECT_EQ(describe(*ping(99, Ids{0, 0, 0, 5})), "hello/5 long");  // not a member
  bench.hear(wire::Ping{.sequence = SequenceNumber{7}}, endpoint_of(4));
  const auto sent = bench.sent();
  ASSERT_EQ(sent.size(), 1u);
  EXPECT_EQ(describe(*sent.front()), "hello/5 long");
}

// An evicted broadcast cannot be resent, so it gets the full number of transmissions.
TEST_F(RecentBroadcastsTest, EvictedBroadcastsAreRetransmittedMoreOften) {
  Ids known;
  const auto times = [&](std::string_view what) {
    int count = 0;
    for (std::uint8_t i = 10; i < 60; ++i) {
      count += describe(*ping(i, known)).contains(what) ? 1 : 0;
    }
    return count;
  };
  known = {0, 0, 0, 1};
  hear_short("first", 1, 2);
  EXPECT_EQ(times("first"), 4);
  for (std::uint32_t i = 2; i <= 18; ++i) {
    hear_short("one of many", i, 2);
    if (i > 2) known.insert(known.end(), {0, 0, 0, static_cast<std::uint8_t>(i)});
  }
  EXPECT_EQ(times("first"), 2);  // six in all
}

}  // namespace
}  // namespace gossipod::swim::test
