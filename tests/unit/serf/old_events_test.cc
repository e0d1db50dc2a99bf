// Which events are new to a process: after restarts, and when clusters with other clocks merge.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "lone_machine.h"
#include "serf/message_age.h"
#include "virtual_fleet.h"
#include "wire/message_id.h"

namespace gossipod::serf::test {
namespace {

class SerfOldEvents : public VirtualFleet {
 protected:
  Texts user_events_of(int i) {
    Texts all = events_of(i);
    std::erase_if(all, [](const std::string& text) { return !text.starts_with("user "); });
    std::ranges::sort(all);
    return all;
  }
  // 1 and 2 have a much later clock than 4 and 5. 3 and 6 join them after their events.
  void start_two_groups() {
    start_cluster(2);
    for (int i = 0; i < 700; ++i) ASSERT_TRUE(n(1).event("past", ""));
    pass(10s);
    for (const int i : {3, 4, 5, 6}) start(i);
    join(3, 1);
    join(5, 4);
    join(6, 4);
    pass(10s);
    for (int i = 1; i <= 6; ++i) events_of(i);
  }
};

TEST_F(SerfOldEvents, AllRunAnEventOfTheYoungerGroupAfterAMerge) {
  start_two_groups();
  join(4, 1);
  EXPECT_TRUE(n(6).event("deploy", ""));
  pass(2min);
  for (int i = 1; i <= 6; ++i) EXPECT_EQ(user_events_of(i), Texts{"user deploy"}) << i;
}

TEST_F(SerfOldEvents, AllRunTheEventsOfBothGroupsFromJustBeforeAMerge) {
  start_two_groups();
  EXPECT_TRUE(n(2).event("a", ""));
  EXPECT_TRUE(n(4).event("b", ""));
  pass(1s);
  join(4, 1);
  pass(2min);
  for (int i = 1; i <= 6; ++i) EXPECT_EQ(user_events_of(i), (Texts{"user a", "user b"})) << i;
}

TEST_F(SerfOldEvents, AllRunAnEventThatALoneMemberSentJustBeforeItsJoin) {
  start_two_groups();
  EXPECT_TRUE(start(7).event("hello", ""));
  join(7, 1);
  pass(2min);
  for (const int i : {1, 2, 3, 7}) EXPECT_EQ(user_events_of(i), Texts{"user hello"}) << i;
}

TEST_F(SerfOldEvents, AFirstHostThatIsFoundAgainRunsOnlyNewEvents) {
  for (const Duration downtime : {10ms, 60'000ms}) {
    nodes.clear();
    start_cluster(3);
    for (const char* version : {"1", "2", "3"}) EXPECT_TRUE(n(2).event("deploy", version));
    pass(10ms);
    EXPECT_EQ(user_events_of(1).size(), 3U);
    n(1).stop();
    pass(downtime);
    start(1);
    pass(3min);
    ASSERT_EQ(seen(1, 2).status, Status::alive);
    EXPECT_TRUE(n(3).event("deploy", "4"));
    pass(2min);
    EXPECT_EQ(user_events_of(1), Texts{"user deploy 4"});
  }
}

TEST_F(SerfOldEvents, HostsThatRestartTogetherRunNoOldEvent) {
  start_cluster(3);
  EXPECT_TRUE(n(3).event("deploy", ""));
  pass(10s);
  start(1);
  start(2);
  join(2, 1);
  pass(5min);
  ASSERT_EQ(seen(1, 3).status, Status::alive);
  for (const int i : {1, 2}) EXPECT_EQ(user_events_of(i), Texts{});
}

TEST_F(SerfOldEvents, APushPullThatIsLongInTransitBringsNoOldEvent) {
  disable_fallback();
  EXPECT_TRUE(start(1).event("deploy", ""));
  pass(100ms);
  start(2);
  loop->cut_datagrams(*Endpoint::from_ip(address(1), 7946), *Endpoint::from_ip(address(2), 7946));
  loop->set_conditions({.latency_min = 100ms, .latency_max = 100ms});
  SerfAsync::join(n(1), Texts{address(2)}, {}, Replay::no, [](const Result<JoinReport>&) {});
  pass(150ms);  // it is about to connect
  loop->set_conditions({.latency_min = 4s, .latency_max = 4s});
  pass(10s);
  ASSERT_EQ(n(2).members().size(), 2U);
  EXPECT_EQ(user_events_of(2), Texts{});
}

TEST_F(SerfOldEvents, AJoinThatSucceedsLateSkipsOnlyWhatPrecededItsCall) {
  start_cluster(2);
  start(3);
  loop->cut_streams(seen(3, 3).endpoint, seen(1, 1).endpoint);
  const std::vector<std::string> seeds{address(1)};
  SerfAsync::join(n(3), seeds, {}, Replay::no, [](const Result<JoinReport>&) {});
  pass(2s);
  EXPECT_TRUE(n(2).event("deploy", ""));
  pass(100ms);
  loop->heal_all();
  pass(1min);
  ASSERT_EQ(seen(3, 2).status, Status::alive);
  EXPECT_EQ(user_events_of(3), Texts{"user deploy"});
}

// The sender's leave may succeed as soon as the event is acknowledged.
TEST_F(SerfOldEvents, AJoinThatHangsDoesNotDelayAnEventThatItCannotSkip) {
  start_cluster(2);
  start(3);
  join(3);
  pass(5s);
  n(3).stop();
  nodes.erase(3);
  start(3);
  loop->cut_streams(seen(3, 3).endpoint, seen(1, 1).endpoint);
  loop->cut_streams(seen(3, 3).endpoint, seen(2, 2).endpoint);
  loop->cut_streams(seen(1, 1).endpoint, seen(3, 3).endpoint);
  loop->cut_streams(seen(2, 2).endpoint, seen(3, 3).endpoint);
  const std::vector<std::string> seeds{address(1)};
  SerfAsync::join(n(3), seeds, {}, Replay::no, [](const Result<JoinReport>&) {});
  pass(2s);
  EXPECT_TRUE(n(2).event("deploy", ""));
  pass(500ms);
  EXPECT_EQ(user_events_of(3), Texts{"user deploy"});
}

TEST_F(SerfOldEvents, AReplayBringsWhatAnIncomingJoinWithheld) {
  EXPECT_TRUE(start(1).event("old", ""));
  pass(1s);
  start(2);
  join(1, 2);
  pass(10s);
  EXPECT_EQ(user_events_of(2), Texts{});
  join(2, 1, Replay::yes);
  pass(2min);
  EXPECT_EQ(user_events_of(2), Texts{"user old"});
}

TEST(SerfAges, WithoutThemTheFirstPeersEventsAreOld) {
  LoneMachine lone;
  const auto state_with = [](LamportTime ltime) {
    const EventSlot slot{ltime, std::vector<PastEvent>{{"deploy"}}};
    return encode(
        State{.event_time = ltime + 1, .events = std::vector<std::optional<EventSlot>>{slot}});
  };
  lone.merge(as_bytes(state_with(7)));
  lone.receive(UserEvent{6, "deploy"});
  EXPECT_EQ(lone.machine.stats().events, 0U);
  lone.merge(as_bytes(state_with(8)));
  EXPECT_EQ(lone.machine.stats().events, 1U);
}

TEST(SerfAges, AnAgeFromAnEarlierCopyCounts) {
  LoneMachine lone;
  lone.merge(as_bytes(encode(State{.event_time = 1})));  // the first peer is new too
  const EventSlot slot{7, std::vector<PastEvent>{{"deploy"}}};
  State state{.event_time = 8, .events = std::vector<std::optional<EventSlot>>{slot}};
  const std::string without_ages = encode(state);
  const std::string ages = encode_ages(SendTimes{lone.now - 1min}, lone.now);
  state.rest = as_bytes(ages);
  lone.merge(as_bytes(encode(state)));
  lone.merge(as_bytes(without_ages));
  EXPECT_EQ(lone.machine.stats().events, 0U);
}

TEST(SerfAges, ASlowPushPullOfAnotherClusterBringsNothingOld) {
  LoneMachine lone;
  lone.merge(as_bytes(encode(State{.event_time = 1})));
  for (int turn = 0; turn < 500; ++turn) lone.pass(10ms);
  // It was written 4 s ago, when the event was 2 s old.
  const EventSlot slot{7, std::vector<PastEvent>{{"deploy"}}};
  State state{.event_time = 8, .events = std::vector<std::optional<EventSlot>>{slot}};
  const std::string ages = encode_ages(SendTimes{lone.now - 2s}, lone.now);
  state.rest = as_bytes(ages);
  lone.merge(as_bytes(encode(state)));
  EXPECT_EQ(lone.machine.stats().events, 0U);
}

void receive_frame(LoneMachine& lone, const wire::DataFrame& frame) {
  constexpr std::size_t nack_bytes = 7;
  std::array<std::uint8_t, limits::packet_bytes> packet{};
  wire::FrameWriter out{packet, std::nullopt};
  out.write(frame);
  lone.receive_swim(wire::Nack{.frame = Bytes{packet}.first(out.finish()).subspan(nack_bytes)});
}

// Gossiped by 10.0.0.2 and forwarded by 10.0.0.9.
template <class M>
void receive_through_serf(LoneMachine& lone, const M& sent, wire::MessageIndex index,
                          const Endpoint& sender = LoneMachine::at(2)) {
  std::string message = encode(sent);
  append_age(message, lone.now, {lone.now, true, wire::encode_message_id({1, index, sender})},
             LoneMachine::at(2));
  lone.receive_bytes(as_bytes(message));
}

Snapshot snapshot_of(std::string_view lines) {
  Snapshot snapshot;
  snapshot.replay(lines);
  return snapshot;
}

// Serf runs events while it leaves, and does not record them.
TEST(SerfAges, AfterALeaveOldGossipDoesNotOvertakeTheCallOfJoin) {
  for (const char* lines : {"alive: b 127.0.0.2:7946\nevent-clock: 3\nleave\n", "clock: 2\nleave\n",
                            "event-clock: 3\nleave\nalive: n1 10.0.0.1:7946\n"}) {
    LoneMachine lone{{}, snapshot_of(lines)};
    EXPECT_FALSE(lone.receive(UserEvent{7, "old"})) << lines;
    EXPECT_TRUE(lone.machine.begin_join(false, [] { return true; }));
    lone.machine.delegate().merge_remote_state(as_bytes(encode(State{.event_time = 8})), true);
    lone.machine.settle(lone.now, true);
    EXPECT_FALSE(lone.receive(UserEvent{7, "old"})) << lines;
    EXPECT_TRUE(lone.receive(UserEvent{8, "new"})) << lines;
  }
}

TEST(SerfAges, AfterALeaveGossipCountsOnceAnotherMemberHasMadeContact) {
  LoneMachine lone{{}, snapshot_of("event-clock: 3\nleave\n")};
  lone.merge(as_bytes(encode(State{.event_time = 4})));
  EXPECT_TRUE(lone.receive(UserEvent{4, "new"}));
}

// That member has missed the leave, so no exchange of state need follow soon.
TEST(SerfAges, AfterALeaveGossipCountsOnceAMemberIsKnownByGossip) {
  LoneMachine lone{{}, snapshot_of("event-clock: 3\nleave\n")};
  lone.mark_alive("b", 2);
  EXPECT_TRUE(lone.receive(UserEvent{4, "new"}));
}

TEST(SerfAges, AfterALeaveAPushPullBringsTheGossipThatWasIgnored) {
  LoneMachine peer;
  EXPECT_TRUE(peer.receive(UserEvent{1, "new"}));
  LoneMachine lone{{}, snapshot_of("clock: 2\nleave\n")};
  EXPECT_FALSE(lone.receive(UserEvent{1, "new"}));
  lone.merge(as_bytes(encode(peer.state())));
  EXPECT_EQ(lone.machine.stats().events, 1U);
}

TEST(SerfAges, AfterACrashGossipCountsAtOnceDespiteAnEarlierLeave) {
  LoneMachine lone{{}, snapshot_of("event-clock: 3\nleave\nalive: b 127.0.0.2:7946\n")};
  EXPECT_TRUE(lone.receive(UserEvent{4, "new"}));
}

TEST(SerfAges, CopiesThatSerfHasForwardedArriveIfTheirSenderIsUnreachable) {
  LoneMachine lone;
  lone.merge(as_bytes(encode(State{.event_time = 1})));
  const Endpoint sender = LoneMachine::at(2);
  receive_through_serf(lone, UserEvent{1, "deploy"}, 2);  // it has overtaken the query
  receive_through_serf(lone,
                       Query{.ltime = 1,
                             .address = sender.address(),
                             .port = sender.port,
                             .timeout_ns = 5'000'000'000,
                             .name = "load"},
                       1);
  EXPECT_EQ(lone.machine.stats().events, 0U);
  EXPECT_EQ(lone.queued(), 2U);
  for (int turn = 0; turn < 10; ++turn) lone.pass(100ms);
  EXPECT_EQ(lone.machine.stats().events, 1U);
  EXPECT_EQ(lone.machine.stats().queries, 1U);
}

TEST(SerfAges, CopiesWithoutRoomForTheirIdAreForwardedButLeftToMulticast) {
  LoneMachine lone;
  lone.merge(as_bytes(encode(State{.event_time = 1})));
  std::string event = encode(UserEvent{1, "deploy"});
  append_age(event, lone.now, {lone.now, true}, LoneMachine::at(9));
  lone.receive_bytes(as_bytes(event));
  const Endpoint sender = LoneMachine::at(2);
  lone.receive(Query{.ltime = 1,
                     .id = Query::by_multicast | 7,
                     .address = sender.address(),
                     .port = sender.port,
                     .timeout_ns = 5'000'000'000,
                     .name = "load"});
  EXPECT_EQ(lone.queued(), 2U);
  for (int turn = 0; turn < 10; ++turn) lone.pass(100ms);
  EXPECT_EQ(lone.machine.stats().events, 0U);
  EXPECT_EQ(lone.machine.stats().queries, 0U);
}

TEST(SerfAges, ACopyThatSerfHasForwardedIsOldBeforeTheFirstJoin) {
  LoneMachine lone;
  receive_through_serf(lone, UserEvent{1, "deploy"}, 0);
  for (int turn = 0; turn < 10; ++turn) lone.pass(100ms);
  EXPECT_EQ(lone.machine.stats().events, 0U);
}

TEST(SerfAges, ACopyThatSerfHasForwardedIsOldIfItWasSentFromThisAddress) {
  LoneMachine lone;
  lone.merge(as_bytes(encode(State{.event_time = 1})));
  receive_through_serf(lone, UserEvent{1, "deploy"}, 0, LoneMachine::at(1));
  for (int turn = 0; turn < 10; ++turn) lone.pass(100ms);
  EXPECT_EQ(lone.machine.stats().events, 0U);
}

TEST(SerfAges, AQueryThatSerfHasForwardedIsOldIfTheFirstPeerHasSeenIt) {
  LoneMachine lone;
  lone.merge(as_bytes(encode(State{.query_time = 3})));
  const Endpoint sender = LoneMachine::at(2);
  Query query{.ltime = 1,
              .address = sender.address(),
              .port = sender.port,
              .timeout_ns = 5'000'000'000,
              .name = "load"};
  receive_through_serf(lone, query, 0);
  for (int turn = 0; turn < 10; ++turn) lone.pass(100ms);
  EXPECT_EQ(lone.machine.stats().queries, 0U);
  ++query.ltime;
  lone.receive(query);  // Serf's own
  EXPECT_EQ(lone.machine.stats().queries, 1U);
}

TEST(SerfAges, ACopyThatSerfHasForwardedIsOldIfItsSenderSaysSo) {
  LoneMachine lone;
  lone.merge(as_bytes(encode(State{.event_time = 1})));
  receive_through_serf(lone, UserEvent{1, "deploy"}, 0);
  std::array<std::uint8_t, limits::packet_bytes> packet{};
  const auto question = lone.machine.node().poll_transmit(lone.now, packet);
  EXPECT_TRUE(question && question->to.endpoint == LoneMachine::at(2));

  // An earlier process has acknowledged it.
  receive_frame(lone,
                {.session = 1, .origin = LoneMachine::at(2), .base = 1, .floor = 1, .sent = 1});
  for (int turn = 0; turn < 10; ++turn) lone.pass(100ms);
  EXPECT_EQ(lone.machine.stats().events, 0U);
}

TEST(SerfMissed, HasTheAddressOfAnOlderReleaseIfTwoMembersHaveUsedIt) {
  LoneMachine lone;
  lone.mark_alive("sender", 2);
  lone.mark_dead("sender", "sender");
  lone.mark_alive("successor", 2);
  receive_frame(lone, {.session = 1, .origin = LoneMachine::at(2), .floor = 5, .sent = 5});
  Texts senders;
  while (const auto event = lone.machine.poll_event()) {
    if (event->kind == Event::Kind::missed) senders.push_back(event->from);
  }
  EXPECT_EQ(senders, Texts{"10.0.0.2:7946"});
}

TEST(SerfAges, ACopyWithAStaleAgeOfThisAddressIsNotForwarded) {
  LoneMachine lone;
  std::string message = encode(UserEvent{1, "deploy"});
  append_age(message, lone.now, {.at = lone.now, .by_multicast = true}, LoneMachine::at(1));
  lone.receive_bytes(as_bytes(message));
  EXPECT_EQ(lone.queued(), 0U);
}

}  // namespace
}  // namespace gossipod::serf::test
