// The delivery contract of docs/delivery.md for events and queries, and waiting for capacity.
#include <gossipod/async.h>
#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class SerfDelivery : public VirtualFleet {
 protected:
  static std::string numbered(std::size_t number, std::size_t size = 400) {
    std::string payload = std::to_string(number) + " ";
    payload.resize(size, 'x');
    return payload;
  }

  bool send(int from, std::size_t size = 400) {
    const bool accepted = n(from).event("e", numbered(sent, size)).has_value();
    sent += accepted ? 1 : 0;
    return accepted;
  }

  struct Got {
    std::size_t events = 0;
    std::uint64_t missed = 0;
    std::string missed_from;
  };
  // Reads the member's events, which must all be different.
  Got read(int member) {
    Got got;
    std::set<std::string> payloads;
    while (const auto event = n(member).next_event()) {
      if (event->kind == Event::Kind::missed) {
        got.missed += event->missed;
        got.missed_from = event->from;
      } else if (event->kind == Event::Kind::user) {
        ++got.events;
        payloads.insert(event->payload);
      }
    }
    EXPECT_EQ(payloads.size(), got.events) << "duplicates at " << name(member);
    return got;
  }

  void expect_all_events_at(int members) {
    for (int member = 1; member <= members; ++member) {
      const Got got = read(member);
      EXPECT_EQ(got.events, sent) << name(member);
      EXPECT_EQ(got.missed, 0U);
    }
  }

  // Exhausts the bandwidth of n1, which must be low.
  void saturate() {
    while (send(1)) {
    }
  }

  std::size_t sent = 0;
};

TEST_F(SerfDelivery, TwentyLargeEventsPerSecondAreAllAccepted) {
  start_cluster(6);
  for (int i = 0; i < 1'400; ++i, pass(50ms)) ASSERT_TRUE(send(1));
  expect_all_events_at(6);
}

TEST_F(SerfDelivery, ABurstArrivesWhole) {
  start_cluster(6);
  for (int i = 0; i < 3'000; ++i) ASSERT_TRUE(send(1));
  pass(1s);
  expect_all_events_at(6);
}

// Push-pulls deliver events ahead of their retransmission, which then is older than the history.
TEST_F(SerfDelivery, EventsArriveOnceDespiteLossAndFrequentPushPulls) {
  disable_fallback();
  config.with_push_pull_interval(300ms);
  start_cluster(5);
  for (int member = 1; member < 5; ++member, pass(10ms)) ASSERT_TRUE(send(member));
  loop->set_conditions({.loss_per_thousand = 200});
  for (int member = 1; member < 5; ++member) {
    loop->cut_datagrams(seen(1, member).endpoint, seen(1, 5).endpoint);
  }
  for (int i = 0; i < 3'000; ++i, pass(1ms)) ASSERT_TRUE(send(1 + i % 4, 20));
  loop->heal_all();
  pass(20s);
  expect_all_events_at(5);
}

TEST_F(SerfDelivery, IdenticalConcurrentEventsAreBothDelivered) {
  start_cluster(3);
  EXPECT_TRUE(n(1).event("tick", ""));
  EXPECT_TRUE(n(2).event("tick", ""));
  pass(2min);
  for (int member = 1; member <= 3; ++member) EXPECT_EQ(events_of(member), Texts(2, "user tick"));
}

TEST_F(SerfDelivery, EventsLargerThanAPacketDoNotWaitForAPushPull) {
  options.user_event_size_limit = limits::serf_event_bytes_max;
  config.with_push_pull_interval(0s);
  start_cluster(3);
  loop->set_conditions({.loss_per_thousand = 100});
  for (int i = 0; i < 50; ++i) ASSERT_TRUE(send(1, 9'000));
  pass(10s);
  expect_all_events_at(3);
}

TEST_F(SerfDelivery, ARepeatedJoinSkipsNoEventInFlight) {
  disable_fallback();
  start_cluster(3);
  loop->cut_datagrams(seen(1, 1).endpoint, seen(1, 3).endpoint);
  loop->cut_datagrams(seen(1, 2).endpoint, seen(1, 3).endpoint);
  for (int i = 0; i < 20; ++i) ASSERT_TRUE(send(1));
  join(3, 1);
  loop->heal_all();
  pass(5s);
  expect_all_events_at(3);
}

TEST_F(SerfDelivery, AMemberWithoutMulticastGetsEveryAcceptedEvent) {
  start_cluster(4);
  config.with_eager_gossip(false);
  start(5);
  join(5);
  pass(10s);
  for (int i = 0; i < 1'400; ++i, pass(50ms)) ASSERT_TRUE(send(1));

  const auto packets = [&] { return n(5).node().stats()[Counter::packets_received]; };
  const std::uint64_t before = packets();
  for (int i = 0; i < 10'000; ++i, pass(1ms)) send(1);
  EXPECT_LE(packets() - before, 10 * (limits::serf_direct_rate + std::size_t{4} * 15));
  EXPECT_GE(sent, 1'400 + 10 * limits::serf_direct_rate);
  pass(1min);
  expect_all_events_at(5);
}

TEST_F(SerfDelivery, APushPullThatOvertakesADirectEventDoesNotMakeItTooOld) {
  start_cluster(2);
  config.with_eager_gossip(false);
  start(3);
  join(3);
  pass(10s);
  loop->set_conditions({.latency_min = 1ms, .latency_max = 100ms});
  for (int i = 0; i < 30'000; ++i, pass(10ms)) send(1, 20);
  pass(1min);
  expect_all_events_at(3);
}

TEST_F(SerfDelivery, AMemberWithBlockedUdpNeitherThrottlesASenderNorCausesWarnings) {
  disable_fallback();
  for (const bool known : {true, false}) {
    nodes.clear();
    sent = 0;
    start_cluster(4);
    ASSERT_TRUE(!known || send(1));
    pass(1s);
    for (int member = 1; member < 4; ++member) {
      loop->cut_datagrams(seen(1, member).endpoint, seen(1, 4).endpoint);
    }
    for (int i = 0; i < 9'000; ++i, pass(3ms)) send(1);
    EXPECT_GE(sent, 9'000U - 5 * 333);  // it may be busy for 5 s
    ASSERT_EQ(seen(1, 4).status, Status::alive);
    pass(1min);
    expect_all_events_at(3);
    for (int member = 1; member < 4; ++member) EXPECT_EQ(n(member).stats().dropped, 0U);
    loop->heal_all();
  }
}

TEST_F(SerfDelivery, ALeaveWaitsForTheLastEvents) {
  options.leave_propagate_delay = 0s;
  config.with_broadcast_bandwidth(200'000);
  start_cluster(3);
  loop->set_conditions({.loss_per_thousand = 100});
  saturate();
  EXPECT_TRUE(n(1).leave(15s));
  n(1).stop();
  pass(10s);
  EXPECT_EQ(read(2).events, sent);
  EXPECT_EQ(read(3).events, sent);
}

TEST_F(SerfDelivery, ALeaveSucceedsWhileTheApplicationKeepsSending) {
  start_cluster(4);
  std::optional<Result<void>> left;
  SerfAsync::leave(n(1), {}, [&](const Result<void>& outcome) { left = outcome; });
  for (const TimePoint limit = loop->now() + 6s; !left && loop->now() < limit; pass(500us)) {
    send(1, 20);
  }
  ASSERT_TRUE(left && *left);
  n(1).stop();
  expect_all_events_at(4);
}

TEST_F(SerfDelivery, ASendThatStillWaitsFailsWhenTheLeaveEnds) {
  disable_fallback();
  config.with_broadcast_bandwidth(4'096);
  start_cluster(2);
  saturate();
  std::vector<Errc> refusals;
  for (std::size_t i = 0; i < 100; ++i) {
    SerfAsync::event_within(n(1), "e", numbered(1'000 + i), false, 1min, {},
                            [&](const auto& outcome) {
                              if (!outcome) return refusals.push_back(outcome.error().code);
                              ++sent;
                            });
  }
  ASSERT_TRUE(n(1).leave(15s));
  loop->cut_datagrams(seen(1, 1).endpoint, seen(1, 2).endpoint);
  pass(1s);
  EXPECT_EQ(read(2).events, sent);
  ASSERT_FALSE(refusals.empty());
  EXPECT_EQ(refusals, std::vector(refusals.size(), Errc::left));
}

TEST_F(SerfDelivery, TheFragmentsOfAnEventMayArriveInAnyOrder) {
  options.user_event_size_limit = 9'000;
  start_cluster(2);
  loop->set_conditions({.latency_min = 100us, .latency_max = 1ms});
  for (int i = 0; i < 800; ++i) ASSERT_TRUE(send(1, 8'000));
  pass(1s);
  expect_all_events_at(2);
}

TEST_F(SerfDelivery, ExpiredQueriesHoldUpNeitherNewQueriesNorKeyOperations) {
  config.with_key(std::string(32, 'a'));
  for (const bool eager : {true, false}) {
    config.with_eager_gossip(eager);
    nodes.clear();
    start_cluster(3);
    for (int i = 0; i < 500; ++i) ASSERT_TRUE(n(1).query("q", numbered(0, 600), {.timeout = 1s}));
    const auto report = n(1).keys(KeyAction::list);
    ASSERT_TRUE(report);
    EXPECT_EQ(report->responses, 3U);
    pass(2s);
    EXPECT_EQ(n(1).stats().query_queue + n(2).stats().query_queue, 0U);
    auto query = n(1).query("last", "", {.acks = true});
    ASSERT_TRUE(query);
    int acks = 0;
    while (query->next()) ++acks;
    EXPECT_EQ(acks, 3);
  }
}

TEST_F(SerfDelivery, KeyOperationsWorkWhileEventsAndQueriesAreRefused) {
  config.with_key(std::string(32, 'a')).with_broadcast_bandwidth(10'000);
  start_cluster(3);
  saturate();
  EXPECT_EQ(n(1).query("q", "").error().code, Errc::busy);
  const TimePoint began = loop->now();
  const auto report = n(1).keys(KeyAction::list);
  ASSERT_TRUE(report);
  EXPECT_EQ(report->responses, 3U);
  EXPECT_LE(loop->now() - began, 10ms);
}

TEST_F(SerfDelivery, AQueryIsNotRunAfterItsTimeout) {
  disable_fallback();
  start_cluster(2);
  loop->cut_datagrams(seen(1, 1).endpoint, seen(1, 2).endpoint);
  EXPECT_TRUE(n(1).query("short", "", {.timeout = 1s}));
  EXPECT_TRUE(n(1).query("long", "", {.timeout = 1min}));
  pass(1001ms);
  loop->heal_all();
  pass(20s);
  EXPECT_EQ(events_of(2), Texts{"query long"});
}

TEST_F(SerfDelivery, ADelayedQueryHasOnlyTheRestOfItsTimeout) {
  disable_fallback();
  start_cluster(2);
  EXPECT_TRUE(send(1));  // the next message is not gossiped as well
  pass(5ms);
  events_of(2);
  loop->cut_datagrams(seen(1, 1).endpoint, seen(1, 2).endpoint);
  EXPECT_TRUE(n(1).query("q", "", {.timeout = 10s}));
  pass(2s);
  loop->heal_all();
  const Event query = n(2).next_event(5s).value_or(Event{});
  EXPECT_EQ(query.name, "q");
  EXPECT_LE(query.timeout, 8s);
}

TEST_F(SerfDelivery, ASenderCanWaitForCapacity) {
  config.with_broadcast_bandwidth(10'000);
  start_cluster(2);
  saturate();
  const TimePoint began = loop->now();
  for (; loop->now() < began + 10s; ++sent) {
    ASSERT_TRUE(n(1).event_within("e", numbered(sent), false, 1s));
  }
  EXPECT_EQ(n(1).event_within("late", "", false, 1ms).error().code, Errc::busy);
  EXPECT_EQ(n(1).event_within("e", numbered(0, 600), false, 1s).error().code, Errc::too_large);
  EXPECT_LE(sent * 400, 12U * 10'000);
  pass(1min);
  expect_all_events_at(2);
}

TEST_F(SerfDelivery, AWaitingBroadcastThatIsCancelledOrStoppedIsNeverSent) {
  config.with_broadcast_bandwidth(4'096);
  start_cluster(2);
  saturate();
  std::vector<Errc> errors;
  const auto record = [&](const Result<void>& outcome) {
    errors.push_back(outcome ? Errc{} : outcome.error().code);
  };
  std::stop_source cancel;
  Async::broadcast_within(n(1).node(), "cancelled", 1min, cancel.get_token(), record);
  pass(1ms);
  cancel.request_stop();
  EXPECT_TRUE(n(1).node().broadcast_within("sent", 1min));
  pass(5s);
  saturate();
  Async::broadcast_within(n(1).node(), "stopped", 1min, {}, record);
  pass(1ms);
  n(1).stop();
  pass(5s);
  EXPECT_EQ(errors, (std::vector{Errc::cancelled, Errc::stopped}));
  Texts messages;
  while (const auto event = n(2).node().next_event()) {
    if (event->kind == gossipod::Event::Kind::message) messages.push_back(event->data);
  }
  EXPECT_EQ(messages, Texts{"sent"});
}

TEST_F(SerfDelivery, AMemberIsNotifiedOfWhatItMissedInAPartition) {
  disable_fallback();
  config.with_push_pull_interval(0s);
  start_cluster(2);
  loop->cut_datagrams(seen(1, 1).endpoint, seen(1, 2).endpoint);
  for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(send(1));
  pass(5min);
  loop->heal_all();
  ASSERT_TRUE(send(1));
  pass(2min);
  const Got got = read(2);
  EXPECT_EQ(got.missed, 1'000U);
  EXPECT_EQ(got.missed_from, "n1");
  EXPECT_GE(got.events, 1U);
}

TEST_F(SerfDelivery, ASeedThatHasLeftIsNotMistakenForTheJoinerItself) {
  start_cluster(2);
  ASSERT_TRUE(n(1).leave(10s));
  const auto joined = start(2).join(address(1), 1s);
  ASSERT_FALSE(joined);
  EXPECT_NE(joined.error().detail.find("the seed reported no members"), std::string::npos)
      << joined.error().detail;
}

TEST_F(SerfDelivery, MissedNamesTheSenderAlthoughItsAddressIsReused) {
  disable_fallback();
  config.with_push_pull_interval(0s);
  start_cluster(3);
  loop->cut_datagrams(seen(1, 1).endpoint, seen(1, 3).endpoint);
  loop->cut_datagrams(seen(1, 2).endpoint, seen(1, 3).endpoint);
  ASSERT_TRUE(send(1));
  pass(1s);
  start(1, "successor");
  join(1, 2);
  pass(2min);
  loop->heal_all();
  pass(2min);
  const Got got = read(3);
  EXPECT_EQ(got.missed, 1U);
  EXPECT_EQ(got.missed_from, "n1");
}

TEST_F(SerfDelivery, ASlowApplicationLearnsHowManyMessagesItsQueueDropped) {
  config.with_event_queue_bytes(64 << 10);
  start_cluster(2);
  for (int i = 0; i < 1'000; ++i, pass(1ms)) {
    ASSERT_TRUE(send(1));
    ASSERT_TRUE(n(1).node().broadcast(numbered(0)));
  }
  pass(1s);
  const Got got = read(2);
  EXPECT_GT(got.missed, 0U);
  EXPECT_EQ(got.events + got.missed, 1'000U);
  EXPECT_EQ(got.missed_from, "");

  std::uint64_t messages = 0;
  std::vector<std::uint64_t> notices;
  while (const auto event = n(2).node().next_event()) {
    messages += event->kind == gossipod::Event::Kind::message ? 1 : 0;
    if (event->kind == gossipod::Event::Kind::missed) notices.push_back(event->missed);
  }
  EXPECT_EQ(notices, std::vector{1'000 - messages});
}

}  // namespace
}  // namespace gossipod::serf::test
