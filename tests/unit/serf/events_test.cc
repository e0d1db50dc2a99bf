// User events, broadcast queues and coalescing.
#include <gtest/gtest.h>

#include <algorithm>
#include "lone_machine.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

using SerfEvents = VirtualFleet;

TEST_F(SerfEvents, ReachAllMembersImmediatelyAndExactlyOnce) {
  start_cluster(12);
  pass(100s);
  for (const std::string payload : {"v1", "v2"}) {
    EXPECT_TRUE(n(5).event("deploy", payload));
    pass(2ms);
    for (int i = 1; i <= 12; ++i) EXPECT_EQ(events_of(i), Texts{"user deploy " + payload});
  }
  pass(2min);
  for (int i = 1; i <= 12; ++i) EXPECT_EQ(events_of(i), Texts{});
  EXPECT_EQ(facts->count[Fact::Id::late_turn], 0);
}

TEST(SerfMissed, AnOverflowOfTheNodesMessagesIsReportedOnce) {
  LoneMachine lone;
  lone.machine.pass_other_messages();
  const std::string large(limits::undelivered_bytes_max / 2 + 1, 'x');
  for (int i = 0; i < 2; ++i) {
    lone.machine.node().on_message(lone.now, {LoneMachine::at(9), lone.now},
                                   wire::User{as_bytes(large)});
  }
  lone.pass(0s);
  std::uint64_t missed = 0;
  while (const auto event = lone.machine.poll_node_event()) missed += event->missed;
  EXPECT_EQ(missed, 1U);
  while (const auto event = lone.machine.poll_event()) EXPECT_NE(event->kind, Event::Kind::missed);
}

TEST_F(SerfEvents, AreForwardedImmediately) {
  disable_fallback();
  start_cluster(4);
  loop->cut_datagrams(seen(1, 1).endpoint, seen(1, 4).endpoint);
  EXPECT_TRUE(n(1).event("deploy", ""));
  pass(3ms);
  EXPECT_EQ(events_of(4), Texts{"user deploy"});
}

TEST_F(SerfEvents, AnIdleMemberDoesNotWakeToGossip) {
  start_cluster(2);
  int iterations = 0;
  for (const TimePoint end = loop->now() + 10s; loop->now() < end; ++iterations) loop->turn(1s);
  EXPECT_LE(iterations, 2 * 10 * 3 + 5);  // send a ping, answer one, receive the ack
}

TEST_F(SerfEvents, SurvivePacketLossAndDuplication) {
  start_cluster(10);
  loop->set_conditions({.loss_per_thousand = 250, .duplicate_per_thousand = 100});
  Texts sent;
  for (int i = 100; i < 400; ++i) {
    EXPECT_TRUE(n(1 + i % 10).event("e", std::to_string(i)));
    sent.push_back("user e " + std::to_string(i));
    pass(10ms);
  }
  pass(2min);
  for (int i = 1; i <= 10; ++i) {
    Texts got = events_of(i);
    std::ranges::sort(got);
    EXPECT_EQ(got, sent);
  }
}

TEST_F(SerfEvents, AllAcceptedEventsOfABurstArrive) {
  start_cluster(5);
  std::uint64_t taken = 0;
  for (int i = 0; i < 2000; ++i) taken += n(1).event("e", std::string(400, 'x')) ? 1 : 0;
  EXPECT_GE(taken, 512U);
  pass(3min);
  for (int i = 2; i <= 5; ++i) EXPECT_EQ(n(i).stats().events, taken);
}

TEST_F(SerfEvents, AreSentBeforeTheCallbackRuns) {
  start_cluster(2);
  const auto before = loop->tally().sent;
  auto at_completion = before;
  SerfAsync::event(n(1), "bye", "", false, {},
                   [&](const auto&) { at_completion = loop->tally().sent; });
  pass(1ms);
  EXPECT_GT(at_completion, before);
}

TEST_F(SerfEvents, TakePriorityOverQueriesPastTheRetransmitLimit) {
  LoneMachine lone;
  EXPECT_TRUE(lone.machine.query("q", "", {}, [](const auto&) {}) &&
              lone.machine.event("e", "", false));
  std::string types;
  for (int i = 0; i < 8; ++i) {
    lone.machine.delegate().begin_packet();
    types += std::to_string(lone.machine.delegate().next_broadcast(1000)[0]);
  }
  EXPECT_EQ(types, "44443333");
}

TEST_F(SerfEvents, RetriedJoinSkipsOldEventsEvenAfterAnIncomingJoin) {
  start(3);
  config.with_join_retry(5s);
  EXPECT_FALSE(start(2).join(address(1), 1s));
  join(3, 2);
  EXPECT_TRUE(start(1).event("old", ""));
  pass(3min);
  EXPECT_EQ(seen(2, 1).status, Status::alive);
  EXPECT_EQ(n(2).stats().events, 0U);
}

TEST_F(SerfEvents, SizeIsLimitedAndLargeEventsSpreadByPushPull) {
  start(1);
  EXPECT_EQ(n(1).event("e", std::string(512, 'x')).error().detail,
            "user event exceeds configured limit of 512 bytes before encoding");
  EXPECT_EQ(n(1).event("e", std::string(500, 'x')).error().detail,
            "encoded user event exceeds configured limit of 512 bytes after encoding");
  options.user_event_size_limit = 9216;
  config.with_key(std::string(32, 'a'));
  start_cluster(2);
  for (std::size_t size = 1300; size < 1400; ++size)
    EXPECT_TRUE(n(1).event("e", std::string(size, 'x')));
  pass(2min);
  EXPECT_EQ(events_of(2).size(), 100U);
  EXPECT_EQ(n(1).stats().event_queue + n(2).stats().event_queue, 0U);
}

TEST_F(SerfEvents, OldEventsAreReplayedOnRequest) {
  EXPECT_TRUE(start(1).event("old", ""));
  start(2);
  start(3);
  join(2, 1, Replay::no);
  join(3, 1, Replay::yes);
  EXPECT_TRUE(n(1).event("new", ""));
  pass(2min);
  EXPECT_EQ(n(2).stats().events, 1U);
  EXPECT_EQ(n(3).stats().events, 2U);
}

TEST_F(SerfEvents, OldGossipDoesNotOvertakeAJoin) {
  LoneMachine lone;
  EXPECT_TRUE(lone.machine.begin_join(false, [] { return true; }));
  EXPECT_FALSE(lone.receive(UserEvent{7, "old"}));
  lone.machine.delegate().merge_remote_state(as_bytes(encode(State{.event_time = 8})), true);
  lone.machine.settle(lone.now, true);
  EXPECT_FALSE(lone.receive(UserEvent{7, "old"}));
  EXPECT_TRUE(lone.receive(UserEvent{8, "new"}));
}

TEST_F(SerfEvents, SlowConsumerDoesNotBlockTheNode) {
  config.with_event_queue_bytes(64 << 10);
  start_cluster(2);
  for (int i = 0; i < 3000; ++i, pass(50ms)) ASSERT_TRUE(n(1).event("e", ""));
  n(2).stop();
  pass(5s);
  EXPECT_GT(n(1).stats().dropped, 2000U);
  EXPECT_EQ(events_of(1).back(), "member-failed n2");
}

TEST_F(SerfEvents, DuplicatesAndOldEventsAreRejected) {
  LoneMachine lone;
  for (const bool first : {true, false}) {
    EXPECT_EQ(lone.receive(UserEvent{1000, "a", as_bytes("1")}), first);
    EXPECT_EQ(lone.receive(UserEvent{1000, "a", as_bytes("2")}), first);
    EXPECT_EQ(lone.receive(UserEvent{1000, "b", as_bytes("1")}), first);
  }
  EXPECT_TRUE(lone.receive(UserEvent{1001 - 512, "a"}));
  EXPECT_FALSE(lone.receive(UserEvent{1000 - 512, "a"}));
  const std::string large(9000, 'x');
  for (int i = 0; i < 2000; ++i) lone.receive(UserEvent{1000, std::to_string(i), as_bytes(large)});
  EXPECT_LT(lone.machine.delegate().local_state(false).size(), limits::serf_history_bytes_max);
  EXPECT_TRUE(lone.receive(UserEvent{1001, "a"}));
}

TEST_F(SerfEvents, QueueCallsBackAtTheRetransmitLimit) {
  BroadcastQueue queue;
  int sent_after = 0, packets = 0;
  queue.add("long", [&] { sent_after += packets; });
  queue.add("s");
  for (packets = 1; queue.size() > 0; ++packets) {
    queue.begin_packet();
    ASSERT_EQ(as_text(queue.next(2, 4, true)), "s");
    ASSERT_EQ(as_text(queue.next(9, 4, true)), "long");
    ASSERT_TRUE(queue.next(9, 4, true).empty());
  }
  EXPECT_EQ(sent_after, 4);
}

// The message may be a query that carries a key, and an idle node begins no further packet.
TEST_F(SerfEvents, ErasesItsCopyOfASentMessageByTheDeadline) {
  BroadcastQueue queue;
  const TimePoint deadline = TimePoint{} + 3s;
  ASSERT_TRUE(queue.add(std::string(100, 'k'), {}, deadline));
  Bytes copy;
  while (queue.size() > 0) {
    queue.begin_packet();
    copy = queue.next(1000, 4, true);
  }
  ASSERT_EQ(as_text(copy), std::string(100, 'k'));
  ASSERT_EQ(queue.next_deadline(), deadline);
  queue.expire(deadline);
  EXPECT_EQ(as_text(copy), std::string(100, '\0'));
}

class SerfCoalescing : public VirtualFleet {
 protected:
  void member(Event::Kind kind, const char* who, const Tags& tags = {}) {
    coalescer.add(now, {.kind = kind, .members = {{.name = who, .tags = tags}}});
  }
  void user(const char* what, const char* payload, LamportTime ltime, bool coalesce = true) {
    coalescer.add(now, {.kind = Event::Kind::user,
                        .name = what,
                        .payload = payload,
                        .ltime = ltime,
                        .coalesce = coalesce});
  }
  Texts after(Duration span) {
    coalescer.on_deadline(now += span);
    Texts all;
    while (auto event = coalescer.poll()) all.push_back(text_of(last = *event));
    return all;
  }
  TimePoint now;
  Event last;
  Coalescer coalescer{{3s, 1s}, {3s, 1s}};
};

TEST_F(SerfCoalescing, FlushesWhenQuiescentOrAfterThePeriod) {
  for (const char* who : {"a", "b", "c"}) {
    member(Event::Kind::member_join, who);
    EXPECT_EQ(after(900ms), Texts{});
  }
  member(Event::Kind::member_join, "d");
  user("plain", "", 1, false);
  EXPECT_EQ(after(0s), Texts{"user plain"});
  EXPECT_EQ(after(300ms), Texts{"member-join a b c d"});
  member(Event::Kind::member_join, "e");
  EXPECT_EQ(after(1s), Texts{"member-join e"});
}

TEST_F(SerfCoalescing, DeliversTheLatestEventPerMemberOnce) {
  member(Event::Kind::member_join, "a");
  member(Event::Kind::member_leave, "a");
  member(Event::Kind::member_leave, "b");
  member(Event::Kind::member_reap, "c");
  member(Event::Kind::member_join, "d");
  member(Event::Kind::member_update, "d");
  EXPECT_EQ(after(1s), (Texts{"member-join d", "member-leave a b", "member-reap c"}));
  member(Event::Kind::member_failed, "d");
  member(Event::Kind::member_join, "d");
  EXPECT_EQ(after(1s), Texts{});
  for (const auto kind : {Event::Kind::member_join, Event::Kind::member_update}) {
    member(kind, "d", {{"v", "old"}});
    member(kind, "d", {{"v", "new"}});
    EXPECT_EQ(after(1s), Texts{"member-update d"});
    EXPECT_EQ(last.members.at(0).tags["v"], "new");
  }
  member(Event::Kind::member_join, "e");
  EXPECT_EQ(after(1s), Texts{"member-join e"});
}

TEST_F(SerfCoalescing, AReapHidesNothingAndIsNotHidden) {
  member(Event::Kind::member_leave, "a");
  member(Event::Kind::member_failed, "b");
  member(Event::Kind::member_reap, "a");
  member(Event::Kind::member_reap, "b");
  EXPECT_EQ(after(1s), (Texts{"member-leave a", "member-failed b", "member-reap a b"}));
  member(Event::Kind::member_join, "a");
  EXPECT_EQ(after(1s), Texts{"member-join a"});
  member(Event::Kind::member_failed, "a");
  member(Event::Kind::member_reap, "a");
  member(Event::Kind::member_join, "a");
  EXPECT_EQ(after(1s), (Texts{"member-failed a", "member-reap a", "member-join a"}));
}

TEST_F(SerfCoalescing, AReturnAtANewAddressIsADepartureAndAJoin) {
  const Endpoint moved = *Endpoint::from_ip("10.0.0.2", 7946);
  member(Event::Kind::member_join, "a");
  EXPECT_EQ(after(1s), Texts{"member-join a"});
  member(Event::Kind::member_failed, "a");
  coalescer.add(now,
                {.kind = Event::Kind::member_join, .members = {{.name = "a", .endpoint = moved}}});
  EXPECT_EQ(after(1s), (Texts{"member-failed a", "member-join a"}));
  EXPECT_EQ(last.members.at(0).endpoint, moved);
}

TEST_F(SerfCoalescing, DeliversTheNewestUserEventsPerName) {
  user("a", "1", 1);
  user("a", "2", 3);
  user("a", "3", 3);
  user("a", "4", 2);
  user("b", "5", 2);
  EXPECT_EQ(after(1s), (Texts{"user b 5", "user a 2", "user a 3"}));
}

TEST_F(SerfCoalescing, FlushesOnStop) {
  options.user_coalescing = {3s, 1s};
  start_cluster(1);
  EXPECT_TRUE(n(1).event("deploy", "", true));
  EXPECT_EQ(events_of(1), Texts{});
  n(1).stop();
  EXPECT_EQ(events_of(1), Texts{"user deploy"});
}

}  // namespace
}  // namespace gossipod::serf::test
