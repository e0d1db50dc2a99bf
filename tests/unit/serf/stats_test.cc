// The counters of Serf::stats().
#include <gtest/gtest.h>

#include "unit/serf/virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

using SerfStats = VirtualFleet;

TEST_F(SerfStats, CountMembershipChanges) {
  start_cluster(3);
  EXPECT_TRUE(n(2).set_tags({{"role", "web"}}));
  pass(5s);
  EXPECT_TRUE(n(2).leave(60s));
  nodes.erase(3);
  pass(30s);
  EXPECT_EQ(n(1).stats().failed, 1U);
  start(3);
  join(3);
  pass(5s);
  const Stats stats = n(1).stats();
  EXPECT_EQ(stats.member_joins, 4U);
  EXPECT_EQ(stats.member_updates, 1U);
  EXPECT_EQ(stats.member_leaves, 1U);
  EXPECT_EQ(stats.member_failures, 1U);
  EXPECT_EQ(stats.member_flaps, 1U);
  EXPECT_EQ(stats.coordinates_rejected + stats.coordinate_resets, 0U);
}

TEST_F(SerfStats, CountRepliesAndMessages) {
  start_cluster(2);
  const auto query = n(1).query("load", "", {.nodes = {"n2"}, .acks = true});
  EXPECT_TRUE(n(2).respond(n(2).next_event(5s).value_or(Event{}).query, "low"));
  pass(1s);
  const Stats stats = n(1).stats();
  EXPECT_EQ(stats.query_acks, 1U);
  EXPECT_EQ(stats.query_responses, 1U);
  EXPECT_GT(stats.messages_received_bytes, stats.messages_received);
  EXPECT_GT(stats.messages_sent_bytes, stats.messages_sent);
}

}  // namespace
}  // namespace gossipod::serf::test
