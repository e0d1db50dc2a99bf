// Which seeds of a join a Serf member retries, and for how long.
#include <algorithm>

#include "unit/serf/virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class SerfSeeds : public VirtualFleet {
 protected:
  // Starts the members with one shared list while none can reach another.
  void start_apart(int count) {
    Texts seeds;
    for (int i = 1; i <= count; ++i) {
      seeds.push_back(address(i) + "+self");
      loop->set_group(start(i).local_member().endpoint, static_cast<std::uint32_t>(i));
    }
    for (int i = 1; i <= count; ++i) {
      const auto joined = n(i).join(seeds, {.longest = 1s});
      ASSERT_TRUE(joined);
      EXPECT_EQ(joined->contacted(), 1U);
    }
    pass(2min);
  }
  void connect() {
    loop->heal_all();
    pass(20s);
  }
};

TEST_F(SerfSeeds, MembersThatStartBeforeTheNetworkMerge) {
  start_apart(4);
  connect();
  for (int i = 1; i <= 4; ++i) {
    for (int other = 1; other <= 4; ++other) EXPECT_EQ(seen(i, other).status, Status::alive);
    EXPECT_TRUE(n(i).event(name(i), ""));
  }
  pass(10s);
  for (int i = 1; i <= 4; ++i) EXPECT_EQ(n(i).stats().events, 4U);
}

TEST_F(SerfSeeds, GroupsThatEachReachedASeedMerge) {
  for (int i = 1; i <= 4; ++i) loop->set_group(start(i).local_member().endpoint, i <= 2 ? 1 : 2);
  for (const int i : {2, 4}) EXPECT_TRUE(n(i).join(Texts{address(1), address(3)}, {}));
  pass(5min);
  connect();
  pass(1min);
  EXPECT_EQ(seen(1, 4).status, Status::alive);
  EXPECT_EQ(seen(4, 1).status, Status::alive);
}

TEST_F(SerfSeeds, RetriesCanBeTurnedOff) {
  options.retry_seeds = false;
  start_apart(2);
  connect();
  pass(5min);
  EXPECT_EQ(n(1).members().size(), 1U);
}

// A restart leaves, and the only seed has nobody to join afterwards.
TEST_F(SerfSeeds, ASeedThatRestartsAfterALeaveRejoins) {
  start_cluster(2);
  EXPECT_TRUE(n(1).leave(10s));
  start(1);
  pass(1min);
  EXPECT_EQ(seen(1, 2).status, Status::alive);
  EXPECT_EQ(seen(2, 1).status, Status::alive);
}

TEST_F(SerfSeeds, SoDoesOneOfSetSeeds) {
  options.retry_seeds = false;
  start_cluster(2);
  EXPECT_TRUE(n(2).node().set_seeds(Texts{address(1)}));
  EXPECT_TRUE(n(1).leave(10s));
  start(1);
  pass(1min);
  EXPECT_EQ(seen(2, 1).status, Status::alive);
}

TEST_F(SerfSeeds, AnotherMemberThatHasLeftStaysOut) {
  start_cluster(2);
  EXPECT_TRUE(n(2).leave(10s));
  start(2);
  pass(10min);
  EXPECT_EQ(seen(1, 2).status, Status::left);
  EXPECT_EQ(n(2).members().size(), 1U);
}

TEST_F(SerfSeeds, AMemberThatHasLeftStopsRetrying) {
  EXPECT_FALSE(start(1).join(address(2), 1s));
  EXPECT_TRUE(n(1).leave(10s));
  start(2);
  pass(5min);
  EXPECT_EQ(n(2).members().size(), 1U);
}

// The failed join must not make a much later retry skip events.
TEST_F(SerfSeeds, ARetryAfterAPartitionDeliversItsEvents) {
  EXPECT_FALSE(start(1).join(address(2), 1s));
  start(2);
  join(2, 1);
  EXPECT_TRUE(n(1).node().set_seeds(Texts{address(2)}));
  pass(10s);
  loop->set_group(seen(1, 2).endpoint, 1);
  pass(40s);
  EXPECT_TRUE(n(1).force_leave("n2"));
  EXPECT_TRUE(n(2).force_leave("n1"));
  EXPECT_TRUE(n(2).event("during", ""));
  pass(5min);
  connect();
  pass(1min);
  EXPECT_EQ(std::ranges::count(events_of(1), "user during"), 1);
}

}  // namespace
}  // namespace gossipod::serf::test
