// ReceivedSession: duplicates, fragments, gaps and memory.
#include "swim/multicast/received_session.h"

#include <gtest/gtest.h>

#include "base/rng.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

class ReceivedSessionTest : public testing::Test {
 protected:
  using Outcome = ReceivedSession::Outcome;

  Outcome add(MessageIndex index, std::uint32_t offset = 0, std::size_t count = 6,
              bool from_peer = false) {
    const wire::MessagePiece piece{.index = index,
                                   .size = 6,
                                   .offset = offset,
                                   .bytes = as_bytes("abcdef").subspan(offset, count)};
    return session.add({}, piece, from_peer).outcome;
  }
  [[nodiscard]] std::vector<wire::Gap> gaps(MessageIndex sent) const {
    wire::AckFrame ack;
    session.describe(ack, 0, sent, never);
    return {ack.missing().begin(), ack.missing().end()};
  }

  std::size_t bytes = 0;
  ReceivedSession session{0, bytes};
};

TEST_F(ReceivedSessionTest, CompletesEachMessageOnceInAnyOrder) {
  std::vector<std::pair<MessageIndex, std::uint32_t>> pieces;
  pieces.reserve(600);
  for (std::uint32_t i = 0; i < 600; ++i) pieces.emplace_back(i / 6, i % 3 * 2);
  Rng{1}.shuffle(std::span{pieces});
  std::vector<int> completed(100);
  for (const auto& [index, offset] : pieces) {
    if (add(index, offset, 2) != Outcome::complete) continue;
    ++completed[index];
    EXPECT_EQ(as_text(session.find(index)->payload), "abcdef");
  }
  EXPECT_EQ(completed, std::vector<int>(100, 1));
  EXPECT_EQ(session.next(), 100U);
}

TEST_F(ReceivedSessionTest, ListsItsGapsWithByteOffsets) {
  add(0);
  add(1, 0, 2);
  add(3);
  EXPECT_EQ(gaps(5), (std::vector<wire::Gap>{{{1, 2}, {3}}, {{4}, {5}}}));
}

TEST_F(ReceivedSessionTest, CountsOnlyIncompleteMessagesAsMissed) {
  add(1);
  add(2, 0, 2);
  add(4);
  EXPECT_EQ(session.skip_to(4), 3U);
  EXPECT_EQ(session.next(), 5U);
  EXPECT_EQ(add(0), Outcome::duplicate);
}

TEST_F(ReceivedSessionTest, FreesStableMessagesButNoneBehindAGap) {
  add(0);
  add(2);
  session.set_stable(3);
  EXPECT_EQ(session.find(0), nullptr);
  EXPECT_EQ(add(2), Outcome::duplicate);
  add(1);
  session.set_stable(3);
  EXPECT_TRUE(session.is_settled());
  EXPECT_EQ(bytes, 0U);
}

TEST_F(ReceivedSessionTest, AcceptsADistantMessageOnlyFromAPeer) {
  EXPECT_EQ(add(limits::multicast_reorder_max - 1), Outcome::complete);
  EXPECT_EQ(add(limits::multicast_reorder_max), Outcome::refused);
  EXPECT_EQ(add(limits::multicast_reorder_max, 0, 6, true), Outcome::complete);
}

TEST_F(ReceivedSessionTest, AdvancesWhileOtherSessionsUseAllMemory) {
  bytes = 3 * limits::multicast_inbox_bytes;
  EXPECT_EQ(add(1), Outcome::refused);
  EXPECT_EQ(add(0), Outcome::complete);
}

}  // namespace
}  // namespace gossipod::swim
