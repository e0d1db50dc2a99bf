// What a Serf member gets if it does not read its events for a while.
#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "support/readable.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class SlowReader : public VirtualFleet {
 protected:
  using List = std::map<std::string, std::pair<Status, Tags>>;

  // Applies the queued events of n1 to `replayed`, and returns their number.
  std::size_t replay() {
    std::size_t count = 0;
    for (; const auto event = n(1).next_event(); ++count) {
      for (const Member& member : event->members) {
        replayed[member.name] = {member.status, member.tags};
        if (event->kind == Event::Kind::member_reap) replayed.erase(member.name);
      }
    }
    return count;
  }
  List current() {
    List list;
    for (const Member& member : n(1).members()) list[member.name] = {member.status, member.tags};
    return list;
  }
  // Sends n2 a query that expires, and one that does not.
  void send_two_queries() {
    ASSERT_TRUE(n(1).query("brief", "", {.timeout = 2s}));
    ASSERT_TRUE(n(1).query("lasting", "", {.timeout = 1min}));
    pass(3s);
  }

  List replayed;
};

TEST_F(SlowReader, ASmallQueueNamesEveryMemberThatJoined) {
  config.with_event_queue_bytes(4096);
  start(1);
  for (int i = 2; i <= 31; ++i) {
    start(i);
    join(i);
  }
  pass(5s);
  replay();
  EXPECT_EQ(replayed.size(), 31U);
  EXPECT_EQ(replayed, current());
  EXPECT_EQ(n(1).stats().dropped, 0U);
}

TEST_F(SlowReader, CoalescedEventsLeadToTheMemberListUnderChurn) {
  config.with_event_queue_bytes(4096);
  options.leave_propagate_delay = 0s;
  options.tombstone_timeout = 1s;
  start(1);
  start(2);
  join(2);
  start(3);
  join(3);
  pass(1s);
  replay();
  ASSERT_TRUE(n(3).leave(10s));
  nodes.erase(3);
  for (std::size_t i = 0; i < limits::events_merged_above + 100; ++i) {
    ASSERT_TRUE(n(2).set_tags({{"round", std::to_string(i)}}));
  }
  pass(5s);
  EXPECT_LE(replay(), 200U);
  EXPECT_EQ(replayed, current());
  EXPECT_FALSE(replayed.contains("n3"));
}

TEST_F(SlowReader, NextEventSkipsAnExpiredQuery) {
  start_cluster(2);
  const TimePoint sent = loop->now();
  send_two_queries();
  const auto event = n(2).next_event();
  ASSERT_TRUE(event);
  EXPECT_EQ(event->name, "lasting");
  EXPECT_LT(event->at, sent + 1s);  // waiting changes neither field
  EXPECT_GT(event->timeout, 59s);
  EXPECT_EQ(event->remaining, event->at + event->timeout - loop->now());
  EXPECT_FALSE(n(2).next_event());
}

TEST_F(SlowReader, TheAsynchronousCallSkipsAnExpiredQuery) {
  start_cluster(2);
  send_two_queries();
  Texts got;
  const auto record = [&](const Result<Event>& event) { got.push_back(text_of(*event)); };
  SerfAsync::next_event(n(2), {}, record);
  pass(1min);
  ASSERT_TRUE(n(1).query("brief", "", {.timeout = 2s}));
  pass(3s);
  SerfAsync::next_event(n(2), {}, record);
  ASSERT_TRUE(n(1).event("later", ""));
  pass(1s);
  EXPECT_EQ(got, (Texts{"query lasting", "user later"}));
}

TEST_F(SlowReader, AHandlerSkipsAnExpiredQuery) {
  struct Recorder : Handler {
    void on_event(const Event& event) override { names += event.name; }
    std::string names;
  };
  start(1);
  const auto recorder = std::make_shared<Recorder>();
  const auto tasks = std::make_shared<std::deque<std::function<void()>>>();
  handler = recorder;
  parts.executor = [tasks](std::function<void()> task) { tasks->push_back(std::move(task)); };
  start(2);
  join(2);
  pass(1s);
  send_two_queries();
  for (; !tasks->empty(); tasks->pop_front()) tasks->front()();
  EXPECT_EQ(recorder->names, "lasting");
  nodes.clear();
  tasks->clear();
}

TEST_F(SlowReader, AnExpiredQueryNeitherEndsAWaitNorKeepsTheDescriptorReadable) {
  start_cluster(2);
  const int descriptor = n(2).event_descriptor();
  ASSERT_TRUE(n(1).query("brief", "", {.timeout = 2s}));
  pass(1s);
  EXPECT_TRUE(gossipod::test::readable(descriptor));
  pass(2s);
  const TimePoint began = loop->now();
  EXPECT_FALSE(n(2).next_event(5s));
  EXPECT_EQ(loop->now() - began, 5s);
  EXPECT_FALSE(gossipod::test::readable(descriptor));
}

TEST_F(SlowReader, AQueryAlsoExpiresAfterTheNodeHasStopped) {
  start_cluster(2);
  send_two_queries();
  n(2).stop();
  pass(1min);
  EXPECT_EQ(events_of(2), Texts{});
}

TEST_F(SlowReader, ExpiredQueriesMakeRoomForNewEvents) {
  config.with_event_queue_bytes(1);
  start_cluster(2);
  ASSERT_TRUE(n(1).query("brief", "", {.timeout = 2s}));
  pass(3s);
  ASSERT_TRUE(n(1).event("later", ""));
  pass(1s);
  EXPECT_EQ(events_of(2), Texts{"user later"});
}

class SlowNodeReader : public VirtualFleet {
 protected:
  // Returns the messages that n2's node has received or reported as missed.
  std::pair<std::uint64_t, std::uint64_t> read_node() {
    std::uint64_t messages = 0;
    std::uint64_t missed = 0;
    while (const auto event = n(2).node().next_event()) {
      messages += event->kind == gossipod::Event::Kind::message ? 1 : 0;
      missed += event->missed;
    }
    return {messages, missed};
  }
};

TEST_F(SlowNodeReader, DroppedDirectMessagesAreCounted) {
  config.with_event_queue_bytes(4096);
  start_cluster(2);
  const std::string data(1000, 'x');
  for (int i = 0; i < 20; ++i) {
    ASSERT_TRUE(n(1).node().send("n2", data));
    ASSERT_TRUE(n(1).node().send_reliable("n2", data, 5s));
  }
  pass(1s);
  const auto [messages, missed] = read_node();
  EXPECT_GT(missed, 0U);
  EXPECT_EQ(messages + missed, 40U);
}

TEST_F(SlowNodeReader, BroadcastsThatTheSenderGaveUpAreCounted) {
  disable_fallback();
  start_cluster(2);
  const Endpoint one = n(1).node().local_endpoint();
  const Endpoint two = n(2).node().local_endpoint();
  ASSERT_TRUE(n(1).node().broadcast("before"));
  pass(1s);
  loop->cut_datagrams(one, two);
  ASSERT_TRUE(n(1).node().broadcast("during"));
  pass(5min);
  loop->heal(one, two);
  ASSERT_TRUE(n(1).node().broadcast("after"));
  pass(1min);
  const auto [messages, missed] = read_node();
  EXPECT_GT(missed, 0U);
  EXPECT_EQ(messages + missed, 3U);
}

}  // namespace
}  // namespace gossipod::serf::test
