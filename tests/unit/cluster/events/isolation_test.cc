// Isolation as the application sees it: events, handlers, isolated() and the gauge.
#include <gossipod/prometheus.h>
#include <gossipod/serf.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "cluster/events/event_queue.h"
#include "cluster/events/merge_waiting.h"
#include "unit/cluster/people.h"
#include "unit/cluster/village.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;
using test::Village;
using Kind = Event::Kind;
using Kinds = std::vector<Kind>;

// The kinds that remain after merging these events of one member.
Kinds after_merging(const Kinds& kinds) {
  test::People people;
  std::vector<cluster::WaitingEvent> events;
  for (const Kind kind : kinds) events.push_back(people.event(kind, "self"));
  cluster::merge_waiting(events);
  Kinds remaining;
  for (const cluster::WaitingEvent& event : events) remaining.push_back(event.kind);
  return remaining;
}

TEST(IsolationMerging, KeepsAlternationAndTheFinalState) {
  constexpr Kind on = Kind::isolated;
  constexpr Kind off = Kind::reconnected;
  EXPECT_EQ(after_merging({on}), (Kinds{on}));
  EXPECT_EQ(after_merging({off}), (Kinds{off}));
  EXPECT_EQ(after_merging({on, off, on}), (Kinds{on}));
  EXPECT_EQ(after_merging({off, on, off}), (Kinds{off}));
  EXPECT_EQ(after_merging({on, off, on, off}), (Kinds{on, off}));
  EXPECT_EQ(after_merging({off, on, off, on}), (Kinds{off, on}));
}

TEST(IsolationMerging, IsSeparateFromTheMembershipEventsOfThisNode) {
  EXPECT_EQ(after_merging({Kind::join, Kind::isolated, Kind::update, Kind::reconnected,
                           Kind::refuted, Kind::isolated}),
            (Kinds{Kind::join, Kind::refuted, Kind::isolated}));
  EXPECT_EQ(after_merging({Kind::join, Kind::isolated, Kind::leave}), (Kinds{Kind::isolated}));
}

TEST(IsolationMerging, BoundsTheQueueOfASlowApplication) {
  constexpr std::size_t merge_above = 8;
  test::People people;
  cluster::EventQueue queue{1024, merge_above};
  bool isolated = false;
  const auto fetch_one = [&] {
    const auto event = queue.pop();
    if (!event) return false;
    EXPECT_EQ(event->kind, isolated ? Kind::reconnected : Kind::isolated);
    isolated = event->kind == Kind::isolated;
    return true;
  };
  for (int i = 0; i <= 1000; ++i) {
    ASSERT_TRUE(queue.push(people.event(i % 2 == 0 ? Kind::isolated : Kind::reconnected, "self")));
    ASSERT_LE(queue.size(), merge_above);
    if (i % 37 == 0) fetch_one();
  }
  while (fetch_one()) {
  }
  EXPECT_TRUE(isolated);
}

// Records each call together with what isolated() returned during it.
class IsolationRecorder final : public EventHandler {
 public:
  void on_isolated() override { record("isolated"); }
  void on_reconnected() override { record("reconnected"); }

  std::function<bool()> is_isolated;
  std::vector<std::string> calls;

 private:
  void record(const std::string& call) { calls.push_back(call + (is_isolated() ? " 1" : " 0")); }
};

class Isolation : public testing::Test {
 protected:
  // Starts two more members and joins them to 10.0.0.1.
  void start_peers() {
    for (const int last : {2, 3}) {
      peers.push_back(village.start("peer" + std::to_string(last), last));
      EXPECT_TRUE(peers.back().join({"10.0.0.1"}, 5s));
    }
    village.loop->run_for(10s);
  }
  void disconnect(const Gossipod& node) const { village.loop->set_group(node.local_endpoint(), 1); }
  void reconnect(const Gossipod& node) const { village.loop->set_group(node.local_endpoint(), 0); }

  Village village;
  std::vector<Gossipod> peers;
};

TEST_F(Isolation, IsReportedWithinFiveSecondsAndAgainWhenItEnds) {
  Gossipod a = village.start("a", 1);
  start_peers();
  EXPECT_FALSE(a.isolated());

  disconnect(a);
  const TimePoint start = village.loop->now();
  const auto isolated = Village::await(a, Kind::isolated, "a");
  ASSERT_TRUE(isolated);
  EXPECT_LE(village.loop->now() - start, 5s);
  EXPECT_EQ(isolated->member.endpoint, a.local_endpoint());
  EXPECT_EQ(isolated->member.state, MemberState::alive);
  EXPECT_TRUE(a.isolated());
  EXPECT_NE(prometheus_text(a.stats()).find("\ngossipod_isolated 1\n"), std::string::npos);
  for (const Gossipod& peer : peers) EXPECT_FALSE(peer.isolated());

  reconnect(a);
  ASSERT_TRUE(Village::await(a, Kind::reconnected, "a"));
  EXPECT_FALSE(a.isolated());
  EXPECT_NE(prometheus_text(a.stats()).find("\ngossipod_isolated 0\n"), std::string::npos);
}

TEST_F(Isolation, AHandlerSeesTheNewState) {
  const auto recorder = std::make_shared<IsolationRecorder>();
  Parts parts;
  parts.handler = recorder;
  const Gossipod a = village.start("a", 1, parts);
  recorder->is_isolated = [&] { return a.isolated(); };
  start_peers();
  disconnect(a);
  village.loop->run_for(20s);
  reconnect(a);
  village.loop->run_for(5min);
  EXPECT_EQ(recorder->calls, (std::vector<std::string>{"isolated 1", "reconnected 0"}));
}

TEST_F(Isolation, IsFalseAfterStop) {
  Gossipod a = village.start("a", 1);
  start_peers();
  disconnect(a);
  ASSERT_TRUE(Village::await(a, Kind::isolated, "a"));
  a.stop();
  EXPECT_FALSE(a.isolated());
}

TEST_F(Isolation, IsNotReportedByANodeThatIsAloneOrWhosePeersLeft) {
  Gossipod a = village.start("a", 1);
  village.loop->run_for(1min);
  start_peers();
  for (Gossipod& peer : peers) ASSERT_TRUE(peer.leave(5s));
  peers.clear();
  EXPECT_FALSE(Village::await(a, Kind::isolated, "a"));
}

TEST_F(Isolation, PassesThroughTheSerfLayer) {
  const auto recorder = std::make_shared<IsolationRecorder>();
  Parts parts;
  parts.loop = village.loop;
  const auto config = [](const char* name, const char* address) {
    return *ConfigBuilder{}.with_name(name).with_addr(address).build();
  };
  auto b = Serf::start(config("b", "10.0.0.2"), {}, nullptr, parts);
  parts.handler = recorder;
  auto a = Serf::start(config("a", "10.0.0.1"), {}, nullptr, parts);
  ASSERT_TRUE(a && b);
  recorder->is_isolated = [&] { return a->isolated(); };
  ASSERT_TRUE(b->join("10.0.0.1", 5s));
  village.loop->run_for(10s);
  while (a->next_event()) {
  }

  disconnect(a->node());
  village.loop->run_for(5s);
  EXPECT_TRUE(a->isolated());
  reconnect(a->node());
  village.loop->run_for(5min);
  EXPECT_EQ(recorder->calls, (std::vector<std::string>{"isolated 1", "reconnected 0"}));
  while (const auto event = a->next_event()) {
    for (const serf::Member& member : event->members) EXPECT_EQ(member.name, "b");
  }
}

}  // namespace
}  // namespace gossipod
