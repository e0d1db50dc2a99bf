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
    begin_leave();
  }
  void begin_leave() {
    world->set_weather({.latency_min = 50ms, .latency_max = 50ms});
    for (int i = 0; i < 3'000; ++i) ASSERT_TRUE(send(0, 1'000));
    leave = world->leave(0);
    world->run_for(1s);
  }

  Result<void> outcome_within(Duration span) {
    world->until([&] { return world->outcome(leave).has_value(); }, span);
    return world->outcome(leave).value_or(Error{Errc::cancelled, {}, "it has not ended"});
  }

  void reject_sender() {
    world->mute(0);
    for (std::size_t peer = 1; peer < world->size(); ++peer) {
      world->loop().reject_streams(world->address_of(0), world->address_of(peer));
    }
  }

  void expect_timed_out() {
    const Result<void> result = outcome_within(1min);
    ASSERT_FALSE(result);
    EXPECT_EQ(result.error().code, Errc::timed_out);
    EXPECT_NE(result.error().detail.find("acknowledged"), std::string::npos);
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
    reject_sender();
    expect_timed_out();
  }
}

TEST_F(InterruptedLeave, TheBondOfAnEarlierProcessProvesNoCrash) {
  start({.members = 2});
  world->restart(1);
  world->join(1, 0);
  world->run_for(3s);
  begin_leave();
  reject_sender();
  expect_timed_out();
}

TEST_F(InterruptedLeave, ARetryAfterTheOutageSucceedsOnlyIfAllHaveEverything) {
  int successes = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    SCOPED_TRACE(seed);
    start({.members = 2 + seed % 3}, seed);
    world->set_weather({.latency_min = 50ms, .latency_max = 50ms});
    const bool is_cut_off_first = seed % 2 == 0;
    if (is_cut_off_first) world->split(1);
    for (int i = 0; i < 1'500; ++i) ASSERT_TRUE(send(0, 1'000));
    leave = world->leave(0);
    world->run_for(500ms);
    world->split(1);
    expect_timed_out();
    world->heal();
    for (int attempt = 0; attempt < 40; ++attempt) {
      world->run_for(50ms * (1 + seed % 5));
      leave = world->leave(0);
      if (!outcome_within(1min)) continue;
      ++successes;
      for (std::size_t peer = 1; peer < world->size(); ++peer) {
        EXPECT_EQ(lacking(peer), reported_by(peer));
      }
      break;
    }
  }
  EXPECT_GT(successes, 0);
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
