// How EventQueue reports the broadcasts that it has no room for.
#include <gtest/gtest.h>

#include <cstdint>
#include <utility>
#include <vector>

#include "cluster/events/event_queue.h"
#include "unit/cluster/people.h"

namespace gossipod {
namespace {

class MissedNotices : public testing::Test {
 protected:
  using Counts = std::vector<std::uint64_t>;

  // The queue has room for one broadcast.
  bool push_broadcast() {
    cluster::WaitingEvent event = people.message(100);
    event.more->multicast = true;
    return queue.push(std::move(event));
  }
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
  ASSERT_TRUE(push_broadcast());
  for (int i = 0; i < 10'000; ++i) {
    ASSERT_FALSE(push_broadcast());
    ASSERT_TRUE(
        queue.push(people.event(i % 2 == 0 ? Event::Kind::suspect : Event::Kind::alive, "a")));
  }
  EXPECT_EQ(drain(), Counts{10'000});
}

TEST_F(MissedNotices, ADropAfterTheNoticeWasTakenGetsANewOne) {
  for (int round = 0; round < 2; ++round) {
    ASSERT_TRUE(push_broadcast());
    ASSERT_FALSE(push_broadcast());
    EXPECT_EQ(drain(), Counts{1});
  }
}

}  // namespace
}  // namespace gossipod
