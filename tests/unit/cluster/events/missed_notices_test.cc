// How EventQueue reports the messages that it has no room for.
#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

#include "cluster/events/event_queue.h"
#include "unit/cluster/people.h"

namespace gossipod {
namespace {

class MissedNotices : public testing::Test {
 protected:
  using Counts = std::vector<std::uint64_t>;

  // The queue has room for one message.
  bool push_message(bool reliable = false) { return queue.push(people.message(100, reliable)); }
  Counts drain() {
    Counts counts;
    while (const auto event = queue.pop()) {
      if (event->kind == Event::Kind::missed) counts.push_back(event->missed);
    }
    return counts;
  }

  test::People people;
  cluster::EventQueue queue{1};
};

TEST_F(MissedNotices, DoNotAccumulateBetweenMembershipEvents) {
  ASSERT_TRUE(push_message());
  for (int i = 0; i < 10'000; ++i) {
    ASSERT_FALSE(push_message());
    ASSERT_TRUE(
        queue.push(people.event(i % 2 == 0 ? Event::Kind::suspect : Event::Kind::alive, "a")));
  }
  EXPECT_EQ(drain(), Counts{10'000});
}

TEST_F(MissedNotices, ADropAfterTheNoticeWasTakenGetsANewOne) {
  for (int round = 0; round < 2; ++round) {
    ASSERT_TRUE(push_message());
    ASSERT_FALSE(push_message());
    EXPECT_EQ(drain(), Counts{1});
  }
}

TEST_F(MissedNotices, CountDirectAndReliableMessagesToo) {
  ASSERT_TRUE(push_message());
  ASSERT_FALSE(push_message(false));
  ASSERT_FALSE(push_message(true));
  EXPECT_EQ(drain(), Counts{2});
}

TEST_F(MissedNotices, ADropIsNotAddedToTheNoticeOfASender) {
  cluster::EventQueue roomy{4096};
  auto notice = people.message(0);
  notice.kind = Event::Kind::missed;
  notice.more->from = *Endpoint::from_ip("10.0.0.2", 7946);
  notice.more->missed = 7;
  ASSERT_TRUE(roomy.push(std::move(notice)));
  ASSERT_FALSE(roomy.push(people.message(4096)));
  EXPECT_EQ(to_string(roomy.pop().value().from), "10.0.0.2:7946");
  const Event dropped = roomy.pop().value();
  EXPECT_EQ(dropped.from, Endpoint{});
  EXPECT_EQ(dropped.missed, 1U);
}

}  // namespace
}  // namespace gossipod
