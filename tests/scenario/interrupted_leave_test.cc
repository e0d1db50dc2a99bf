// Members that lack messages are declared dead while their sender leaves, in virtual time.
#include <gtest/gtest.h>

#include "delivery.h"

namespace gossipod::sim {
namespace {

using InterruptedLeave = Delivery;

TEST_F(InterruptedLeave, ItFailsIfTheSenderIsCutOff) {
  for (const std::size_t members : {2U, 3U, 4U, 6U}) {
    SCOPED_TRACE(members);
    start({.members = members});
    world->set_weather({.latency_min = 50ms, .latency_max = 50ms});
    for (int i = 0; i < 3'000; ++i) ASSERT_TRUE(send(0, 1'000));
    const auto leave = world->leave(0);
    world->run_for(1s);
    world->split(1);
    ASSERT_TRUE(world->until([&] { return world->outcome(leave).has_value(); }, 1min));
    const Result<void> result = world->outcome(leave).value_or(Result<void>{});
    ASSERT_FALSE(result);
    EXPECT_EQ(result.error().code, Errc::timed_out);
    EXPECT_NE(result.error().detail.find("has not acknowledged"), std::string::npos);
  }
}

TEST_F(InterruptedLeave, ItSucceedsIfAnotherMemberStillAnswers) {
  start({.members = 3});
  world->lose_host(2);
  ASSERT_TRUE(send(0));
  const auto leave = world->leave(0);
  ASSERT_TRUE(world->until([&] { return world->sees(0, 2) == MemberState::dead; }, 1min));
  world->run_for(300ms);
  EXPECT_TRUE(world->outcome(leave).value_or(Error{}));
}

}  // namespace
}  // namespace gossipod::sim
