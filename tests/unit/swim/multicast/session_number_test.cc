// The numbers of sessions and of their gossiped copies.
#include "swim/multicast/session_number.h"

#include <gtest/gtest.h>

namespace gossipod::swim {
namespace {

TEST(SessionNumber, NamesItsOriginAndSurvivesInAGossipedCopy) {
  const std::uint64_t session = session_number(0x0123'4567'89ab'cdefU, "anna");
  EXPECT_TRUE(is_session_of(session, "anna"));
  EXPECT_FALSE(is_session_of(session, "bert"));
  for (const wire::MessageIndex index : {5U, (1U << 24U) - 1, 1U << 24U, (3U << 24U) + 2}) {
    const std::int64_t number = GossipNumber::of(session, index);
    EXPECT_TRUE(has_session_tag(number));
    EXPECT_TRUE(GossipNumber::parse(number).is_of(session));
    EXPECT_EQ(GossipNumber::parse(number).index(index - 5), index);
    EXPECT_EQ(GossipNumber::parse(number).index(index + 5), index);
  }
}

}  // namespace
}  // namespace gossipod::swim
