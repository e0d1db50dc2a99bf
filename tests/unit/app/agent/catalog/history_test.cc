// Tests of the directory, recorder, explanations and event log.
#include <gtest/gtest.h>

#include <deque>

#include "app/agent/catalog/event_log.h"
#include "app/agent/catalog/limits.h"
#include "app/agent/catalog/member_json.h"
#include "app/agent/catalog/tracker.h"
#include "app/agent/diagnostics/explanation.h"
#include "base/rng.h"
#include "unit/serf/virtual_fleet.h"

namespace gossipod::app::agent {
namespace {

using namespace std::chrono_literals;
using testing::IsNotSubstring;
using testing::IsSubstring;

// n1 has a tracker that receives notices and events only in catch_up().
class Tracking : public serf::test::VirtualFleet {
 protected:
  struct Waiting : EventHandler {
    void on_event(const Event& event) override { events.push_back(event); }
    std::deque<Event> events;
  };
  Tracking() {
    options.tombstone_timeout = 20s;
    parts.observer = monitor;
    parts.handler = waiting;
    start(1);
    parts.observer = facts;
    parts.handler = nullptr;
  }
  void catch_up(std::size_t events = SIZE_MAX) {
    for (Notice& notice : notices->take()) {
      tracker.on_notice(std::move(notice));
    }
    for (; events > 0 && !waiting->events.empty(); --events) {
      tracker.on_event(waiting->events.front());
      waiting->events.pop_front();
    }
  }
  void change(int i, std::uint32_t how) {
    if (how < 2) {
      static_cast<void>(n(1).force_leave(name(i), how == 0));
    } else if (!nodes.contains(i)) {
      static_cast<void>(start(i).join(address(1), 5s));
    } else if (how == 2) {
      static_cast<void>(n(i).set_tags({{"v", std::to_string(++version)}}));
    } else {
      if (how == 3) static_cast<void>(n(i).leave(20s));
      nodes.erase(i);
    }
  }

  std::shared_ptr<NoticeQueue> notices = std::make_shared<NoticeQueue>(facts, [] {});
  std::shared_ptr<MemberMonitor> monitor = std::make_shared<MemberMonitor>(notices);
  std::shared_ptr<Waiting> waiting = std::make_shared<Waiting>();
  Directory directory;
  Recorder recorder;
  Event last;
  Tracker tracker{"n1",
                  *monitor,
                  directory,
                  recorder,
                  [this](auto& event, auto) {
                    if (event.member.name != name(1)) last = event;
                  },
                  [](auto, auto&) {}};
  int version = 0;
};

TEST_F(Tracking, TheDirectoryEqualsSerfsListHoweverEventsLag) {
  Rng rng{20};
  for (int round = 1; round <= 600; ++round) {
    const auto kind = rng.below(6U);
    change(2 + static_cast<int>(rng.below(5U)), kind);
    pass(rng.below(Duration{round % 2 == 0 ? 6s : 20ms}));
    if (round % 3 == 0) catch_up(rng.below(3U));
    if (round % 10 != 0) continue;
    catch_up();
    const auto members = n(1).members();
    ASSERT_EQ(directory.members().size(), members.size()) << round;
    for (const serf::Member& member : members) {
      const MemberRecord& record = directory.members().at(member.name);
      const auto status = record.leaving                      ? serf::Status::leaving
                          : record.is_live()                  ? serf::Status::alive
                          : record.state == MemberState::dead ? serf::Status::failed
                                                              : serf::Status::left;
      ASSERT_EQ(status, member.status) << member.name << " in round " << round;
      ASSERT_EQ(record.tags(), member.tags);
    }
  }
}

TEST_F(Tracking, TheLastResponseIsKeptAsLongAsTheMemberIsListed) {
  start(2);
  join(2);
  pass(5s);
  nodes.erase(2);
  for (int i = 0; i < 600 && monitor->find("n2"); ++i) {
    catch_up();
    pass(1s);
  }
  ASSERT_FALSE(monitor->find("n2"));
  EXPECT_TRUE(member_json(directory.members().at("n2"), *monitor)["answered"].is_number());
}

TEST_F(Tracking, AMemberPrunedBeforeItIsDeclaredDeadIsReportedAsLeft) {
  start(2);
  join(2);
  pass(5s);
  loop->set_group(n(2).node().local_endpoint(), 1);
  SerfAsync::force_leave(n(1), "n2", true, {}, [](const auto&) {});
  pass(10ms);
  catch_up();
  pass(5min);
  catch_up();
  EXPECT_EQ(last.kind, Event::Kind::leave);
  EXPECT_EQ(directory.find("n2"), nullptr);
}

TEST(HistoryRecorder, StaysWithinItsLimitsAndOneMemberCannotEvictOthers) {
  Recorder recorder;
  recorder.add("quiet", {});
  for (std::uint32_t i = 0; i < 50'000; ++i) recorder.add("flapping", {.confirmations = i});
  EXPECT_EQ(recorder.history("quiet").size(), 1U);
  EXPECT_EQ(recorder.history("flapping").size(), client_limits::steps_per_member);
  EXPECT_EQ(recorder.history("flapping").back().confirmations, 49'999U);
  for (int i = 0; i < 50'000; ++i) recorder.add(std::to_string(i), {.by = std::string(255, 'x')});
  EXPECT_LE(recorder.bytes(), client_limits::recorder_bytes);
  EXPECT_TRUE(recorder.history("quiet").empty());
  EXPECT_EQ(recorder.history("49999").size(), 1U);
}

TEST(Explanation, DescribesOnlyTheLastIncident) {
  using Kind = Step::Kind;
  const WallTime t{24h};
  MemberRecord member;
  member.name = "web-7";
  std::vector<Step> steps{{Kind::suspect, t - 1h, "old"}, {Kind::alive, t - 1h + 20ms}};
  const auto text = [&](MemberState state, PortState port = PortState::unknown) {
    member.state = state;
    member.since = steps.back().at;
    return explanation(member, steps, {}, port);
  };
  EXPECT_PRED_FORMAT2(IsSubstring, ", refuted after 20 ms.", text(MemberState::alive));

  steps.insert(steps.end(), {{Kind::probe_failed, t},
                             {Kind::suspect, t + 1s, "web-3", Cause::own_probe},
                             {Kind::confirmed, t + 2s, "web-9"},
                             {Kind::confirmed, t + 2s, "db-1"}});
  EXPECT_PRED_FORMAT2(IsSubstring, "db-1. Its port does not respond",
                      text(MemberState::suspect, PortState::silent));
  steps.push_back({Kind::dead, t + 4100ms, "web-3", Cause::suspicion, Evidence::refused});
  const std::string dead = text(MemberState::dead, PortState::refused);
  EXPECT_PRED_FORMAT2(IsSubstring, ": first suspected by web-3 after a failed probe at ", dead);
  EXPECT_PRED_FORMAT2(IsSubstring,
                      ", confirmed by web-9 and db-1, no response for 4.1 s, declared failed by "
                      "web-3; its port refused connections: the process is down, but its host is "
                      "up. It was suspected 2 times",
                      dead);
  EXPECT_PRED_FORMAT2(IsNotSubstring, "degraded", dead);
  steps.back().late_turns = 2;
  steps.push_back({Kind::join, t + 5min});
  EXPECT_PRED_FORMAT2(IsSubstring, ", after 5 min. Previously: first suspected",
                      text(MemberState::alive));
  EXPECT_PRED_FORMAT2(IsSubstring, "This agent was degraded", text(MemberState::alive));
  steps.push_back({Kind::leave, t + 1h, "web-7", Cause::goodbye});
  EXPECT_PRED_FORMAT2(IsSubstring, ": it announced a graceful leave.", text(MemberState::left));
}

TEST(EventStream, ALaggingReaderIsResetOnlyForSelectedKinds) {
  Histogram delays{1s};
  EventLog log{"p", delays};
  const auto all = log.follow({}), deaths = log.follow({.kinds = {"dead"}});
  for (std::size_t i = 0; i <= client_limits::events; ++i) log.add({{"kind", "user"}}, {});
  log.add({{"kind", "dead"}, {"node", "\n\ndata: \xff"}}, {});
  EXPECT_TRUE(all->read().starts_with("id: p-4098\nevent: reset\n"));
  EXPECT_EQ(deaths->read(),
            "id: p-4098\nevent: dead\n"
            "data: {\"kind\":\"dead\",\"node\":\"\\n\\ndata: \xef\xbf\xbd\"}\n\n");
  EXPECT_EQ(all->unread() + deaths->unread(), 0U);
  EXPECT_TRUE(log.follow({.after = "p-2"})->read().starts_with("id: p-3\n"));
  EXPECT_PRED_FORMAT2(IsSubstring, "event: reset", log.follow({.after = "p-1"})->read());
}

TEST(EventStream, KeepsOnlyTheLatestUnreadStateEventOfEachMember) {
  Histogram delays{1s};
  EventLog log{"p", delays};
  const auto all = log.follow({}), deaths = log.follow({.kinds = {"dead"}});
  log.add({{"kind", "join"}}, {});
  log.send_latest("b", {{"kind", "state"}, {"b", 1}});
  for (std::size_t i = 0; i <= client_limits::events; ++i)
    log.send_latest("a", {{"kind", "state"}, {"a", i}});
  const std::string join = "id: p-1\nevent: join\ndata: {\"kind\":\"join\"}\n\n";
  const std::string expected = join +
                               "event: state\ndata: {\"kind\":\"state\",\"a\":4096}\n\n"
                               "event: state\ndata: {\"kind\":\"state\",\"b\":1}\n\n";
  EXPECT_EQ(all->unread(), expected.size());
  EXPECT_EQ(all->read(), expected);
  EXPECT_EQ(all->unread(), 0U);
  EXPECT_EQ(deaths->read(), "");
  EXPECT_EQ(log.follow({.after = "0"})->read(), join);
}

}  // namespace
}  // namespace gossipod::app::agent
