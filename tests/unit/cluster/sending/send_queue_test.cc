#include "cluster/sending/send_queue.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace gossipod::cluster {
namespace {

using Offer = SendQueue::Offer;
using SendKind = QueuedSend::Kind;

class SendQueueTest : public testing::Test {
 protected:
  static constexpr std::size_t cost = 4 + 96;  // of "data"

  void grant(std::size_t bytes) { queue.grant({bytes, bytes, bytes, SteadyTime::max()}, 0); }
  Offer broadcast() { return queue.offer({.data = "data"}, 0); }
  std::vector<std::string> take(bool revoke = false) {
    std::vector<std::string> texts;
    queue.take(batch, revoke);
    batch.consume([&](const QueuedSend& send) {
      texts.push_back(std::string{send.name} + "=" + std::string{send.data});
    });
    return texts;
  }

  SendQueue queue{{.broadcast = 10, .event = 60, .datagram = 20}};
  SendBatch batch;
};

TEST_F(SendQueueTest, AdmitsExactlyItsCredit) {
  EXPECT_EQ(broadcast(), Offer::declined);
  grant(3 * cost - 1);
  EXPECT_EQ(broadcast(), Offer::queued_first);
  EXPECT_EQ(broadcast(), Offer::queued);
  EXPECT_EQ(broadcast(), Offer::declined);
  EXPECT_EQ(queue.messages_sent(), 2U);
  EXPECT_EQ(take().size(), 2U);
  EXPECT_EQ(broadcast(), Offer::declined) << "taking messages grants nothing";
}

TEST_F(SendQueueTest, QueuedMessagesCountAgainstNewCredit) {
  grant(cost);
  ASSERT_NE(broadcast(), Offer::declined);
  grant(cost);
  EXPECT_EQ(broadcast(), Offer::declined);
  take();
  grant(cost);
  EXPECT_NE(broadcast(), Offer::declined);
}

TEST_F(SendQueueTest, CreditEndsWhenItIsRevokedOrExpires) {
  grant(10 * cost);
  take(/*revoke=*/true);
  EXPECT_EQ(broadcast(), Offer::declined);
  queue.grant({.broadcasts = 10 * cost, .until = std::chrono::steady_clock::now()}, 0);
  EXPECT_EQ(broadcast(), Offer::declined);
}

TEST_F(SendQueueTest, LeavesOversizedMessagesToTheLoop) {
  grant(100 * cost);
  EXPECT_EQ(queue.offer({.data = "12345678901"}, 0), Offer::declined);
  EXPECT_EQ(queue.offer({.kind = SendKind::event, .name = "name", .data = "123456789"}, 0),
            Offer::declined);
  EXPECT_NE(queue.offer({.kind = SendKind::event, .name = "name", .data = "12345678"}, 0),
            Offer::declined);
  EXPECT_NE(queue.offer({.data = ""}, 0), Offer::declined);
  EXPECT_EQ(take(), (std::vector<std::string>{"name=12345678", "="}));
}

TEST_F(SendQueueTest, AMemberIsAllowedUntilTheSnapshotChanges) {
  grant(100 * cost);
  const QueuedSend send{.kind = SendKind::to_member, .name = "m", .data = "data"};
  EXPECT_EQ(queue.offer(send, 0), Offer::declined);
  queue.allow_member("m", 7);
  EXPECT_NE(queue.offer(send, 7), Offer::declined);
  EXPECT_EQ(queue.offer(send, 8), Offer::declined);
  queue.allow_member("other", 8);
  EXPECT_EQ(queue.offer(send, 8), Offer::declined);
}

TEST_F(SendQueueTest, NoWakeUpIsLost) {
  grant(100 * cost);
  ASSERT_EQ(broadcast(), Offer::queued_first);
  take();
  ASSERT_EQ(broadcast(), Offer::queued);
  EXPECT_FALSE(queue.sleep());
  take();
  EXPECT_TRUE(queue.sleep());
  EXPECT_EQ(broadcast(), Offer::queued_first);
}

}  // namespace
}  // namespace gossipod::cluster
