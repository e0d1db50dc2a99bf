// What the result of leave() promises, for plain and Serf members in virtual time.
#include <gossipod/async.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class Leave : public VirtualFleet, public testing::WithParamInterface<bool> {
 protected:
  static bool is_serf() { return GetParam(); }
  static Endpoint at(int i) { return *Endpoint::from_ip(address(i), 7946); }
  Gossipod& member(int i) { return is_serf() ? n(i).node() : plain.at(i); }

  void add(int i) {
    if (is_serf()) {
      start(i);
    } else {
      const auto built = config.with_name(name(i)).with_addr(address(i)).build();
      plain.emplace(i, *Gossipod::start(*built, parts));
    }
    if (i > 1) {
      EXPECT_TRUE(member(i).join(address(1), 5s));
    }
  }
  void add_members(int count) {
    for (int i = 1; i <= count; ++i) add(i);
    pass(10s);
  }
  void send(int count) {
    for (int i = 0; i < count; ++i) {
      const std::string data = std::string(100, 'x') + std::to_string(i);
      ASSERT_TRUE(is_serf() ? n(1).event("e", data) : member(1).broadcast(data));
    }
  }
  std::uint64_t received_by(int i) {
    return is_serf() ? n(i).stats().events : member(i).stats()[Counter::user_messages_received];
  }
  // Member 1 leaves and stops.
  Result<void> leave(Duration timeout) {
    const TimePoint began = loop->now();
    auto left = member(1).leave(timeout);
    took = loop->now() - began - (is_serf() && left ? options.leave_propagate_delay : 0s);
    member(1).stop();
    return left;
  }
  static void expect_timeout(const Result<void>& left, const std::string& reason) {
    ASSERT_FALSE(left);
    EXPECT_EQ(left.error().code, Errc::timed_out);
    EXPECT_NE(left.error().detail.find(reason), std::string::npos) << left.error().detail;
  }

  std::map<int, Gossipod> plain;
  Duration took{};
};

TEST_P(Leave, IsNotDelayedByAMemberThatLeavesInResponse) {
  options.leave_propagate_delay = 0s;
  add_members(2);
  send(50);
  std::optional<Result<void>> left;
  Async::leave(member(1), {}, [&](const Result<void>& outcome) { left = outcome; });
  while (member(2).members().size() > 1) pass(100us);
  EXPECT_TRUE(member(2).leave(5s));
  member(2).stop();
  pass(1500ms);
  EXPECT_TRUE(left && *left);
  EXPECT_FALSE(member(1).isolated());
}

using SerfLeave = VirtualFleet;

TEST_P(Leave, SucceedsSoonIfTheOnlyOtherMemberLeavesJustBefore) {
  options.broadcast_timeout = 15s;
  for (Duration lead = 0ms; lead <= 1s; lead += 50ms) {
    add_members(2);
    Async::leave(member(2), {}, [](const Result<void>&) {});
    pass(lead);
    EXPECT_TRUE(leave(3s)) << lead / 1ms << " ms";
    member(2).stop();
    plain.clear();
  }
}

TEST_P(Leave, ReachesAMemberThatIsStillCompletingItsOwnLeave) {
  add_members(2);
  Async::leave(member(2), {}, [](const Result<void>&) {});
  while (member(1).members().size() > 1) pass(1ms);
  ASSERT_TRUE(leave(5s));
  pass(3s);
  const gossipod::Stats stats = member(2).stats();
  EXPECT_EQ(stats.members_dead, 0U);
  EXPECT_EQ(stats.members_left, 2U);
}

TEST_P(Leave, RefusesMessagesAfterOneSecondUntilItEnds) {
  add_members(2);
  loop->set_conditions({.latency_min = 50ms, .latency_max = 50ms});
  for (int i = 0; i < 3; ++i) send(4'000);
  std::optional<Result<void>> left;
  Async::leave(member(1), {}, [&](const Result<void>& outcome) { left = outcome; });
  while (is_serf() && seen(1, 1).status != Status::left) pass(1ms);
  pass(1s);
  int accepted = 0;
  for (const TimePoint limit = loop->now() + 1min; !left && loop->now() < limit; pass(10ms)) {
    const Result<void> sent = is_serf() ? n(1).event("e", "x") : member(1).broadcast("x");
    if (sent || sent.error().code != Errc::busy) ++accepted;
  }
  EXPECT_TRUE(left && *left);
  EXPECT_EQ(accepted, 0);
  send(1);
}

// While the node's link is stalled, the retries of the send are what runs the overdue leave.
TEST_F(SerfLeave, ASendThatWaitsFailsEvenIfItsRetryEndsTheLeave) {
  options.leave_propagate_delay = 3s;
  start_cluster(2);
  std::optional<Result<void>> left;
  std::optional<Result<void>> sent;
  SerfAsync::leave(n(1), {}, [&](const Result<void>& outcome) { left = outcome; });
  pass(2500ms);
  SerfAsync::event_within(n(1), "e", "x", false, 1min, {},
                          [&](const Result<void>& outcome) { sent = outcome; });
  pass(10ms);
  ASSERT_FALSE(left || sent);
  loop->stall(seen(1, 1).endpoint, 3s);
  pass(4s);
  EXPECT_TRUE(left && *left);
  ASSERT_TRUE(sent && !*sent);
  EXPECT_EQ(sent->error().code, Errc::left);
}

TEST_F(SerfLeave, AForceLeaveSucceedsIfTheLastOtherMemberLeavesMeanwhile) {
  for (Duration lead = 0ms; lead <= 1s; lead += 50ms) {
    start_cluster(2);
    Async::leave(n(2).node(), {}, [](const Result<void>&) {});
    pass(lead);
    EXPECT_TRUE(n(1).force_leave("another")) << lead / 1ms << " ms";
    nodes.clear();
  }
}

// Serf agents report a failure if the intent does not precede the leave.
TEST_F(SerfLeave, ItsIntentDoesNotWaitBehindOthers) {
  options.broadcast_timeout = 15s;
  start_cluster(2);
  for (int i = 0; i < 2'000; ++i) {
    SerfAsync::force_leave(n(1), "member-" + std::to_string(i), false, {},
                           [](const Result<void>&) {});
  }
  std::optional<Result<void>> left;
  SerfAsync::leave(n(1), {}, [&](const Result<void>& outcome) { left = outcome; });
  pass(100ms);
  EXPECT_EQ(seen(2, 1).status, Status::leaving);
  pass(4900ms + options.leave_propagate_delay);
  EXPECT_TRUE(left && *left);
  EXPECT_EQ(seen(2, 1).status, Status::left);
}

// memberlist handles the newest of its waiting messages first, so the two must not arrive together.
TEST_F(SerfLeave, ItsIntentIsWellAheadOfTheLeave) {
  start_cluster(6);
  pass(10s);
  SerfAsync::leave(n(1), {}, [](const Result<void>&) {});
  pass(190ms);
  for (int i = 2; i <= 6; ++i) EXPECT_EQ(seen(i, 1).status, Status::leaving);
  pass(20ms);
  for (int i = 2; i <= 6; ++i) EXPECT_EQ(seen(i, 1).status, Status::left);
}

TEST_F(SerfLeave, MembersThatHadDeclaredItDeadReportTheLeave) {
  start_cluster(4);
  pass(10s);
  loop->set_group(*Endpoint::from_ip(address(1), 7946), 1);
  std::optional<Result<void>> left;
  Async::leave(n(1).node(), {}, [&](const Result<void>& outcome) { left = outcome; });
  pass(10s);
  for (const int i : {2, 3, 4}) ASSERT_EQ(seen(i, 1).status, Status::failed);
  loop->heal_all();
  pass(5s);
  ASSERT_TRUE(left && *left);
  for (const int i : {2, 3, 4}) EXPECT_EQ(seen(i, 1).status, Status::left);
}

TEST_P(Leave, ARemovedMemberThatReturnsIsNotifiedOfWhatItMissed) {
  add_members(3);
  send(1);
  pass(1s);
  loop->stall(at(2), 15s);
  EXPECT_TRUE(member(1).remove(name(2)));
  pass(1s);
  send(20);
  pass(1min);
  ASSERT_EQ(member(1).members().size(), 3U);
  EXPECT_GE(received_by(2) + member(2).stats()[Counter::broadcasts_missed], 21U);
}

TEST_P(Leave, ARemovedMemberIsAlsoNotifiedIfTheSenderHasEnded) {
  add_members(3);
  loop->stall(at(2), 15s);
  EXPECT_TRUE(member(1).remove(name(2)));
  pass(1s);
  send(20);
  pass(1s);
  member(1).stop();
  pass(3min);
  ASSERT_EQ(member(3).members().size(), 2U);
  EXPECT_GE(received_by(2) + member(2).stats()[Counter::broadcasts_missed], 20U);
}

TEST_P(Leave, WaitsForAPausedMember) {
  add_members(2);
  loop->stall(at(2), 2s);
  send(500);
  EXPECT_TRUE(leave(5s));
  pass(3s);
  EXPECT_EQ(received_by(2), 500U);
}

TEST_P(Leave, UsesItsTimeoutAndNamesTheMemberThatLacksMessages) {
  disable_fallback();
  add_members(3);
  for (const int from : {1, 2}) loop->cut_datagrams(at(from), at(3));
  send(7);
  expect_timeout(leave(20s), "member n3 has not acknowledged 7 messages");
  EXPECT_EQ(took, 20s);
}

TEST_P(Leave, GivesUpSoonOnAMemberThatHasLongBeenUnreachable) {
  disable_fallback();
  add_members(3);
  for (const int from : {1, 2}) loop->cut_datagrams(at(from), at(3));
  send(1);
  pass(5min);
  expect_timeout(leave(1min), "member n3 has not acknowledged 1 message");
  EXPECT_LT(took, 7s);
}

TEST_P(Leave, IsNotDelayedByAMemberThatHasCrashed) {
  for (const Duration since : {0ms, 10'000ms}) {
    nodes.clear();
    plain.clear();
    add_members(2);
    member(2).stop();
    send(10);
    pass(since);
    EXPECT_TRUE(leave(30s));
    EXPECT_LT(took, 2s);
  }
}

TEST_P(Leave, DoesNotWaitForTheGossipQueue) {
  add_members(2);
  config.with_eager_gossip(false);
  add(3);
  pass(10s);
  for (int i = 0; i < 5'000; ++i) ASSERT_TRUE(member(1).broadcast(std::string(100, 'x')));
  EXPECT_TRUE(leave(5s));
  EXPECT_LT(took, 3s);
}

TEST_P(Leave, FailsWhileCutOff) {
  for (const Duration since : {0s, 5s, 120s}) {
    SCOPED_TRACE(since / 1s);
    nodes.clear();
    plain.clear();
    loop->heal_all();
    add_members(3);
    loop->set_group(at(1), 1);
    pass(since);
    expect_timeout(member(1).leave(3s), "no member has acknowledged the leave");
    pass(1min);
    EXPECT_FALSE(member(1).isolated());
  }
}

TEST_P(Leave, SucceedsWhenItIsRepeatedAfterTheOutage) {
  add_members(3);
  loop->set_group(at(1), 1);
  send(3);
  EXPECT_FALSE(member(1).leave(2s));
  loop->heal_all();
  EXPECT_TRUE(leave(5s));
  EXPECT_EQ(received_by(2), 3U);
  EXPECT_EQ(member(2).members().find("n1")->state(), MemberState::left);
}

TEST_P(Leave, IsAcknowledgedThroughTheOnlyReachableMember) {
  disable_fallback();
  add_members(14);
  for (int other = 2; other <= 14; ++other) {
    if (other != 9) loop->cut_datagrams(at(1), at(other));
  }
  send(100);
  EXPECT_TRUE(leave(5s));
  for (int other = 2; other <= 14; ++other) EXPECT_EQ(received_by(other), 100U);
}

INSTANTIATE_TEST_SUITE_P(Members, Leave, testing::Bool(),
                         [](const auto& kind) { return kind.param ? "Serf" : "Plain"; });

}  // namespace
}  // namespace gossipod::serf::test
