// Members that lack messages are declared dead while their sender leaves, in virtual time.
#include <gtest/gtest.h>

#include "delivery.h"

namespace gossipod::sim {
namespace {

class InterruptedLeave : public Delivery {
 protected:
  // Afterwards all members have heard the leave of member 0, and lack most of its messages.
  void begin_leave(std::size_t members) {
    start({.members = members});
    world->set_weather({.latency_min = 50ms, .latency_max = 50ms});
    for (int i = 0; i < 3'000; ++i) ASSERT_TRUE(send(0, 1'000));
    leave = world->leave(0);
    world->run_for(1s);
  }

  Result<void> outcome_within(Duration span) {
    world->until([&] { return world->outcome(leave).has_value(); }, span);
    return world->outcome(leave).value_or(Error{Errc::cancelled, {}, "it has not ended"});
  }

  void expect_timed_out() {
    const Result<void> result = outcome_within(1min);
    ASSERT_FALSE(result);
    EXPECT_EQ(result.error().code, Errc::timed_out);
    EXPECT_NE(result.error().detail.find("has not acknowledged"), std::string::npos);
  }

  swim::OperationId leave = 0;
};

TEST_F(InterruptedLeave, ItFailsIfTheSenderIsCutOff) {
  for (const std::size_t members : {2U, 3U, 4U, 6U}) {
    SCOPED_TRACE(members);
    begin_leave(members);
    world->split(1);
    expect_timed_out();
    leave = world->leave(0);  // a second attempt
    expect_timed_out();
  }
}

TEST_F(InterruptedLeave, ItFailsIfAFirewallRejectsTheSender) {
  for (const std::size_t members : {2U, 3U, 4U}) {
    SCOPED_TRACE(members);
    begin_leave(members);
    world->mute(0);
    for (std::size_t peer = 1; peer < members; ++peer) {
      world->loop().reject_streams(world->address_of(0), world->address_of(peer));
    }
    expect_timed_out();
  }
}

TEST_F(InterruptedLeave, ItSucceedsSoonIfTheNeighboursCrash) {
  for (const std::size_t members : {2U, 3U}) {
    SCOPED_TRACE(members);
    begin_leave(members);
    for (std::size_t peer = 1; peer < members; ++peer) world->kill(peer);
    EXPECT_TRUE(outcome_within(2s));
  }
}

TEST_F(InterruptedLeave, ItSucceedsIfAnotherMemberStillAnswers) {
  start({.members = 3});
  world->lose_host(2);
  ASSERT_TRUE(send(0));
  leave = world->leave(0);
  ASSERT_TRUE(world->until([&] { return world->sees(0, 2) == MemberState::dead; }, 1min));
  EXPECT_TRUE(outcome_within(300ms));
}

}  // namespace
}  // namespace gossipod::sim
