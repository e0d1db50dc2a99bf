// The snapshot: state that survives a restart.
#include <gtest/gtest.h>

#include <algorithm>

#include "folder.h"
#include "lone_machine.h"
#include "serf/snapshot.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class SerfSnapshot : public VirtualFleet {
 protected:
  // Only n3 writes a snapshot.
  void start_three() {
    start_cluster(2);
    EXPECT_TRUE(n(1).event("before", ""));
    options.snapshot_path = path;
    start(3);
    join(3);
    pass(5s);
  }
  [[nodiscard]] Snapshot on_disk() const {
    Snapshot snapshot;
    EXPECT_EQ(snapshot.replay(read_file(path)).skipped, 0U);
    return snapshot;
  }
  void cut_off_third() {
    for (const int i : {1, 2}) loop->cut_both_ways(seen(3, 3).endpoint, seen(i, i).endpoint);
    pass(2min);
  }
  Texts user_events_of(int i) {
    Texts all = events_of(i);
    std::erase_if(all, [](const std::string& text) { return !text.starts_with("user "); });
    std::ranges::sort(all);
    return all;
  }
  const Folder folder;
  const std::string path = folder / "snapshot";
  const std::string released = read_file(GOSSIPOD_RELEASED "/snapshot.1");
};

TEST_F(SerfSnapshot, ReadsTheFirstReleasedFormat) {
  write_file(path, released);
  const Snapshot snapshot = on_disk();
  EXPECT_EQ(snapshot.members.size(), 3U);
  EXPECT_EQ(to_string(snapshot.members.at("web 2").endpoint), "[::1]:17947");
  EXPECT_TRUE(snapshot.members.at("db").failed);
  options.snapshot_path = path;
  const Stats stats = start(1).stats();
  EXPECT_EQ(std::tuple(stats.member_time, stats.event_time, stats.query_time), std::tuple(6, 3, 2));
}

TEST_F(SerfSnapshot, ReadsTheSecondFormat) {
  write_file(path, read_file(GOSSIPOD_RELEASED "/snapshot.2"));
  Snapshot compacted;
  compacted.replay(on_disk().text());
  for (const Snapshot& snapshot : {on_disk(), compacted}) {
    LoneMachine lone{{}, snapshot};
    EXPECT_EQ(lone.machine.roster().find("db 1")->tags, (Tags{{"role", "db"}}));
    lone.mark_alive("b", 2);
    EXPECT_FALSE(lone.receive(UserEvent{2, "other"}));
    EXPECT_FALSE(lone.receive(UserEvent{4, "deploy", as_bytes("v1")}));
    EXPECT_TRUE(lone.receive(UserEvent{3, "other"}));
    EXPECT_TRUE(lone.receive(UserEvent{4, "deploy", as_bytes("v2")}));
    const Endpoint sender = LoneMachine::at(2);
    Query query{.ltime = 2,
                .id = 77,
                .address = sender.address(),
                .port = sender.port,
                .timeout_ns = 5'000'000'000,
                .name = "load"};
    EXPECT_FALSE(lone.receive(query));
    query.ltime = 1;
    EXPECT_TRUE(lone.receive(query));
    EXPECT_EQ(lone.machine.stats().queries, 1U);
    EXPECT_EQ(lone.machine.take_snapshot_lines().find("-clock: "), std::string::npos);
  }
}

TEST_F(SerfSnapshot, AClockThatSerfHasAppendedCoversAllEarlierEvents) {
  write_file(path, read_file(GOSSIPOD_RELEASED "/snapshot.2") + "event-clock: 6\n");
  EXPECT_TRUE(on_disk().seen_events.contains({3, 1}));
  EXPECT_TRUE(on_disk().seen_events.contains({6, 1}));
  EXPECT_FALSE(on_disk().seen_events.contains({7, 1}));
}

TEST_F(SerfSnapshot, EventsSentWhileCutOffHideNoneOfTheCluster) {
  for (const bool calls_join : {false, true}) {
    nodes.clear();
    options = {};
    write_file(path, "");
    start_three();
    EXPECT_TRUE(n(1).event("handled", ""));
    pass(1s);
    cut_off_third();
    for (const char* payload : {"1", "2", "3"}) {
      EXPECT_TRUE(n(3).event("deploy", std::string{"own "} + payload));
      EXPECT_TRUE(n(1).event("deploy", payload));
    }
    pass(2min);
    events_of(3);
    start(3);
    start(3);
    loop->heal_all();
    if (calls_join) join(3);
    pass(2min);
    EXPECT_EQ(user_events_of(3), (Texts{"user deploy 1", "user deploy 2", "user deploy 3"}));
    start(3);
    pass(2min);
    EXPECT_EQ(user_events_of(3), Texts{});
  }
}

TEST_F(SerfSnapshot, QueriesSentWhileCutOffHideNoneOfTheCluster) {
  options.snapshot_path = path;
  start(1);
  for (int i = 0; i < 3; ++i) EXPECT_TRUE(n(1).query("own", ""));
  n(1).stop();
  LoneMachine lone{{}, on_disk()};
  const Endpoint sender = LoneMachine::at(2);
  EXPECT_TRUE(lone.receive(Query{.ltime = 1,
                                 .id = 5,
                                 .address = sender.address(),
                                 .port = sender.port,
                                 .timeout_ns = 5'000'000'000,
                                 .name = "load"}));
}

TEST_F(SerfSnapshot, AJoinToAnotherClusterStillSkipsItsEvents) {
  start_three();
  nodes.clear();
  options = {};
  start(4);
  for (int i = 0; i < 3; ++i) EXPECT_TRUE(n(4).event("foreign", ""));
  pass(10s);
  options.snapshot_path = path;
  start(3);
  join(3, 4);
  pass(2min);
  EXPECT_EQ(user_events_of(3), Texts{});
}

TEST_F(SerfSnapshot, TheMemberThatStoppedLastGetsTheEventsSentMeanwhileUnlessItLeft) {
  for (const bool leaves : {false, true}) {
    nodes.clear();
    options = {};
    write_file(path, "");
    start_three();
    EXPECT_TRUE(n(1).event("handled", ""));
    for (const int i : {1, 2}) EXPECT_TRUE(n(i).leave_for_restart(20s));
    EXPECT_TRUE(leaves ? n(3).leave(20s) : n(3).leave_for_restart(20s));
    nodes.clear();
    write_file(path, on_disk().text());
    options = {};
    EXPECT_TRUE(start(1).event("deploy", "v1"));
    EXPECT_TRUE(n(1).event("deploy", "v2"));
    pass(10s);
    options.snapshot_path = path;
    start(3);
    join(3);
    pass(2min);
    EXPECT_EQ(user_events_of(3), leaves ? Texts{} : (Texts{"user deploy v1", "user deploy v2"}));
  }
}

TEST_F(SerfSnapshot, AMemberThatWasAlwaysAloneSkipsTheEventsOfItsFirstCluster) {
  EXPECT_TRUE(start(1).event("old", ""));
  pass(10s);
  options.snapshot_path = path;
  EXPECT_TRUE(start(3).leave_for_restart(20s));
  start(3);
  join(3);
  pass(2min);
  EXPECT_EQ(user_events_of(3), Texts{});
}

TEST_F(SerfSnapshot, SkippedEventsHideNoneOfASeedThatHasLostItsClock) {
  start_three();
  nodes.clear();
  options = {};
  EXPECT_TRUE(start(1).event("deploy", "v1"));
  options.snapshot_path = path;
  for (const Texts& expected : {Texts{"user deploy v1"}, Texts{}}) {
    start(3);
    join(3);
    pass(2min);
    EXPECT_EQ(user_events_of(3), expected);
  }
}

TEST_F(SerfSnapshot, EventsFromBeforeTheFirstStartStayOld) {
  start_cluster(1);
  EXPECT_TRUE(n(1).event("old", ""));
  pass(10s);
  start(2);
  join(2);  // it skips the event, and so cannot show it to n3
  options.snapshot_path = path;
  start(3);
  join(2, 3);
  pass(1s);
  start(3);
  join(3, 1);
  pass(2min);
  EXPECT_EQ(user_events_of(3), Texts{});
}

TEST_F(SerfSnapshot, AnEventThatIsBeingCoalescedIsReplayedAfterACrash) {
  options.user_coalescing = {3s, 1s};
  start_three();
  for (const char* payload : {"1", "2"}) EXPECT_TRUE(n(1).event("deploy", payload, true));
  EXPECT_TRUE(n(1).event("later", "", false));
  pass(100ms);
  EXPECT_EQ(user_events_of(3), Texts{"user later"});
  const std::string at_crash = read_file(path);
  n(3).stop();
  write_file(path, at_crash);
  for (const Texts& expected : {Texts{"user deploy 2"}, Texts{}}) {
    start(3);
    pass(1min);
    EXPECT_EQ(user_events_of(3), expected);
  }
}

TEST_F(SerfSnapshot, EventsThatWereNotReadAreReplayed) {
  for (const bool crashes : {false, true}) {
    nodes.clear();
    options = {};
    write_file(path, "");
    start_three();
    events_of(3);
    for (const char* payload : {"1", "2", "3"}) EXPECT_TRUE(n(1).event("deploy", payload));
    pass(1s);
    EXPECT_EQ(text_of(n(3).next_event().value()), "user deploy 1");
    const std::string at_crash = read_file(path);
    n(3).stop();
    EXPECT_EQ(text_of(n(3).next_event().value()), "user deploy 2");
    if (crashes) write_file(path, at_crash);
    start(3);
    pass(1min);
    EXPECT_EQ(user_events_of(3),
              crashes ? (Texts{"user deploy 2", "user deploy 3"}) : Texts{"user deploy 3"});
  }
}

TEST_F(SerfSnapshot, MembersThatWentDuringARestartAreReported) {
  for (const bool leaves : {false, true}) {
    nodes.clear();
    options = {};
    write_file(path, "");
    start_three();
    EXPECT_TRUE(n(2).set_tags({{"role", "web"}}));
    pass(1s);
    EXPECT_TRUE(n(3).leave_for_restart(20s));
    EXPECT_TRUE(!leaves || n(2).leave(20s));
    n(2).stop();
    pass(5min);
    start(3);
    pass(10s);
    EXPECT_EQ(events_of(3), (Texts{"member-join n3", "member-join n1",
                                   leaves ? "member-leave n2" : "member-failed n2"}));
    EXPECT_EQ(seen(3, 2).status, leaves ? Status::left : Status::failed);
    EXPECT_EQ(seen(3, 2).tags, (Tags{{"role", "web"}}));
  }
}

TEST_F(SerfSnapshot, AMemberThatTheClusterHasForgottenIsReportedOnceAsLeft) {
  start_three();
  n(3).stop();
  n(2).stop();
  pass(5min);
  EXPECT_TRUE(n(1).force_leave("n2", true));
  pass(1min);
  for (const bool reports : {true, false}) {
    start(3);
    pass(10s);
    EXPECT_EQ(std::ranges::count(events_of(3), "member-leave n2"), reports ? 1 : 0);
    EXPECT_EQ(seen(3, 2).status, Status::none);
  }
}

TEST_F(SerfSnapshot, AMemberThatMissesARestartOfAllIsReportedAsFailed) {
  for (const int i : {1, 2, 3}) {
    options.snapshot_path = path + name(i);
    start(i);
    if (i > 1) join(i);
  }
  pass(10s);
  nodes.clear();
  for (const int i : {1, 2}) {
    options.snapshot_path = path + name(i);
    start(i);
  }
  pass(30s);
  for (const int i : {1, 2}) EXPECT_EQ(seen(i, 3).status, Status::failed);
}

TEST_F(SerfSnapshot, AMemberThatMovedDuringARestartLeavesItsOldAddress) {
  start_three();
  n(3).stop();
  n(2).stop();
  pass(5min);
  options = {};
  start(4, "n2");
  join(4);
  options.snapshot_path = path;
  start(3);
  pass(10s);
  Texts moves;
  while (const auto event = n(3).next_event()) {
    if (event->members.at(0).name == "n2")
      moves.push_back(text_of(*event) + " " + ip_to_string(event->members[0].endpoint));
  }
  EXPECT_EQ(moves, (Texts{"member-leave n2 10.0.0.2", "member-join n2 10.0.0.4"}));
}

TEST_F(SerfSnapshot, ADepartureThatIsBeingCoalescedIsReportedAfterACrash) {
  for (const bool leaves : {false, true}) {
    nodes.clear();
    options = {.member_coalescing = {1min, 1min}};
    write_file(path, "");
    start_three();
    pass(1min);
    EXPECT_TRUE(!leaves || n(2).leave(20s));
    n(2).stop();
    pass(30s);
    ASSERT_EQ(seen(3, 2).status, leaves ? Status::left : Status::failed);
    const std::string at_crash = read_file(path);
    n(3).stop();
    write_file(path, at_crash);
    for (const int reports : {1, 0}) {
      start(3);
      pass(2min);
      EXPECT_EQ(std::ranges::count(events_of(3), leaves ? "member-leave n2" : "member-failed n2"),
                reports);
    }
  }
}

TEST_F(SerfSnapshot, EventsSentDuringTheLeaveKeepTheirOrder) {
  start_three();
  events_of(3);
  SerfAsync::leave_for_restart(n(3), {}, [](const Result<void>&) {});
  Texts sent;
  for (const char* payload : {"1", "2", "3", "4", "5", "6"}) {
    EXPECT_TRUE(n(1).event("deploy", payload));
    sent.push_back(std::string{"user deploy "} + payload);
    pass(250ms);
  }
  Texts read = events_of(3);
  start(3);
  pass(1min);
  std::ranges::copy(events_of(3), std::back_inserter(read));
  std::erase_if(read, [](const std::string& text) { return !text.starts_with("user "); });
  EXPECT_EQ(read, sent);
}

TEST_F(SerfSnapshot, AFailedMemberStaysListedAndIsNotReportedAgain) {
  start_three();
  const Tags tags{{"role", "web"}, {"any\ntext", "\xff \r"}};
  EXPECT_TRUE(n(2).set_tags(tags));
  pass(1s);
  n(2).stop();
  pass(5min);
  for (int restart = 0; restart < 2; ++restart) {
    n(3).stop();
    write_file(path, on_disk().text());
    start(3);
    EXPECT_EQ(seen(3, 2).status, Status::failed);
    EXPECT_EQ(seen(3, 2).tags, tags);
    pass(1min);
    EXPECT_EQ(events_of(3), (Texts{"member-join n3", "member-join n1"}));
  }
  options = {};
  start(2);
  pass(2min);
  EXPECT_EQ(events_of(3), Texts{"member-join n2"});
}

TEST_F(SerfSnapshot, LeaveClearsTheMembersUnlessRejoinIsSet) {
  const std::string lines =
      "alive: d 127.0.0.1:17949\nalive: a 127.0.0.1:17946\nnot-alive: a\nclock: 7\nevent-clock: "
      "9\nquery-clock: 14\nleave\nclock: 8\n";
  Snapshot forgets, keeps{.rejoin_after_leave = true};
  forgets.replay(lines);
  keeps.replay(lines);
  EXPECT_EQ(forgets.text(), "clock: 8\nevent-clock: 9\nquery-clock: 14\n");
  EXPECT_EQ(keeps.text(),
            "not-alive: a\nalive: d 127.0.0.1:17949\nclock: 8\nevent-clock: 9\nquery-clock: 14\n");
}

TEST_F(SerfSnapshot, RejoinsAfterACrashAndReceivesMissedEvents) {
  start_three();
  for (int round = 0; round < 2; ++round) {
    n(3).stop();
    pass(1min);
    EXPECT_TRUE(n(1).event("meanwhile", ""));
    start(3);
    pass(1s);
    EXPECT_EQ(seen(2, 3).status, Status::alive);
    EXPECT_EQ(user_events_of(3), Texts{"user meanwhile"});
  }
}

TEST_F(SerfSnapshot, EventsThatAreTooOldForAReplayAreReported) {
  start_three();
  for (const std::size_t count : {limits::serf_history, limits::serf_history + 1}) {
    n(3).stop();
    pass(1min);
    for (std::size_t i = 0; i < count; ++i) {
      EXPECT_TRUE(n(1).event("meanwhile", std::to_string(i)));
      pass(1s);
    }
    start(3);
    pass(10s);
    EXPECT_EQ(user_events_of(3).size(), limits::serf_history);
    EXPECT_EQ(n(3).stats().dropped, count - limits::serf_history);
  }
}

TEST_F(SerfSnapshot, RejoinsAfterALeaveOnlyIfConfigured) {
  for (const bool rejoin : {false, true}) {
    nodes.clear();
    options = {.rejoin_after_leave = rejoin};
    start_three();
    EXPECT_TRUE(n(3).leave(20s));
    start(3);
    pass(2min);
    EXPECT_EQ(seen(1, 3).status, rejoin ? Status::alive : Status::left);
  }
}

TEST_F(SerfSnapshot, RejoinsAfterALeaveForARestart) {
  start_three();
  EXPECT_TRUE(n(1).event("handled", ""));
  pass(1s);
  events_of(3);
  EXPECT_TRUE(n(3).leave_for_restart(20s));
  EXPECT_EQ(seen(1, 3).status, Status::left);
  EXPECT_TRUE(n(1).event("missed", ""));
  start(3);
  pass(2s);
  EXPECT_EQ(seen(1, 3).status, Status::alive);
  EXPECT_EQ(n(3).stats().events, 1U);

  EXPECT_TRUE(n(3).leave_for_restart(20s));
  EXPECT_TRUE(n(3).leave(20s));
  EXPECT_TRUE(on_disk().members.empty());
}

TEST_F(SerfSnapshot, FindsAMemberThatStartsLaterWithinSeconds) {
  start_three();
  EXPECT_TRUE(n(3).leave_for_restart(20s));
  nodes.clear();
  options = {};
  start(1);
  options.snapshot_path = path;
  start(3);
  pass(5s);
  options = {};
  start(2);
  pass(3s);
  EXPECT_EQ(seen(1, 2).status, Status::alive);
}

TEST_F(SerfSnapshot, FailedMembersAreRetriedAfterARestartUntilTheTimeout) {
  config.with_reconnect_timeout(10min);
  start_three();
  n(1).stop();
  n(2).stop();
  pass(1min);
  EXPECT_TRUE(on_disk().members.at("n1").failed);
  start(3);
  pass(1min);
  options = {};
  start(1);
  pass(10min);
  EXPECT_EQ(seen(3, 1).status, Status::alive);
  EXPECT_FALSE(on_disk().members.contains("n2"));
}

TEST_F(SerfSnapshot, ForceLeaveRemovesAMemberThatOnlyTheSnapshotLists) {
  start_three();
  nodes.clear();
  start(3);
  EXPECT_EQ(n(3).snapshot_peers().size(), 2U);
  EXPECT_TRUE(n(3).force_leave("n1"));
  EXPECT_EQ(n(3).snapshot_peers().size(), 1U);
  EXPECT_TRUE(n(3).node().remove("n2"));
  EXPECT_TRUE(n(3).snapshot_peers().empty());
  EXPECT_EQ(seen(3, 2).status, Status::left);
  EXPECT_EQ(seen(3, 2).tags, Tags{});
  EXPECT_FALSE(n(3).node().remove("n4"));
  n(3).stop();
  EXPECT_FALSE(on_disk().members.contains("n1"));
  EXPECT_FALSE(on_disk().members.contains("n2"));
}

TEST_F(SerfSnapshot, ForceLeaveIsStoredBeforeTheFailureIsDetected) {
  start_three();
  n(1).stop();
  n(2).stop();
  static_cast<void>(n(3).force_leave_within("n1", false, 1ms));  // nobody hears it
  ASSERT_EQ(seen(3, 1).status, Status::leaving);
  n(3).stop();
  EXPECT_FALSE(on_disk().members.contains("n1"));
  EXPECT_TRUE(on_disk().members.contains("n2"));
}

TEST_F(SerfSnapshot, KeepsAMemberThatRefutesAForceLeave) {
  start_three();
  EXPECT_TRUE(n(3).force_leave("n1"));
  pass(5s);
  n(3).stop();
  EXPECT_TRUE(on_disk().members.contains("n1"));
}

// Multicast no longer serves a member that has left, but a push-pull can still reach it.
TEST_F(SerfSnapshot, AnEventThatArrivesDuringTheLeaveRunsAfterTheRestart) {
  disable_fallback();
  start_three();
  SerfAsync::leave_for_restart(n(3), {}, [](const Result<void>&) {});
  pass(700ms);
  ASSERT_EQ(seen(1, 3).status, Status::left);
  for (const int i : {1, 2}) loop->cut_datagrams(seen(i, i).endpoint, seen(1, 3).endpoint);
  EXPECT_TRUE(n(1).event("during", ""));
  static_cast<void>(n(1).join(address(3), 100ms));
  pass(5s);
  EXPECT_EQ(user_events_of(3), Texts{});
  start(3);
  loop->heal_all();
  pass(1min);
  EXPECT_EQ(user_events_of(3), Texts{"user during"});
}

TEST_F(SerfSnapshot, IsCompacted) {
  options.snapshot_path = path;
  start(1);
  for (int i = 0; i < 10'000; ++i) ASSERT_TRUE(n(1).event("e", ""));
  n(1).stop();
  EXPECT_LT(read_file(path).size(), limits::serf_snapshot_compacted_from);
  EXPECT_EQ(on_disk().event_time, 10'000U);
  EXPECT_TRUE(on_disk().members.contains("n1"));
}

TEST_F(SerfSnapshot, KeepsAppendingIfCompactionFails) {
  std::string large = "clock: 18446744073709551615\n";
  while (large.size() <= limits::serf_snapshot_compacted_from) large += large;
  write_file(path, large);
  std::filesystem::create_directory(path + ".gossipod-new");
  options.snapshot_path = path;
  EXPECT_TRUE(start(1).event("e", ""));
  EXPECT_EQ(on_disk().event_time, 1U);
  EXPECT_EQ(facts->count[Fact::Id::serf_file], 1);
}

TEST_F(SerfSnapshot, TruncationLosesOnlyTheLastLine) {
  options.snapshot_path = path;
  for (std::size_t cut = 0; cut <= released.size(); ++cut) {
    const std::string torn = released.substr(0, cut);
    write_file(path, torn + std::string(cut % 2 * 100, '\0'));
    start(1).stop();
    EXPECT_TRUE(read_file(path).starts_with(torn.substr(0, torn.rfind('\n') + 1)));
    EXPECT_TRUE(on_disk().members.contains("n1"));
  }
}

TEST_F(SerfSnapshot, ToleratesEditorArtifactsAndObsoleteLines) {
  std::string edited = "\xef\xbb\xbf# mine\r\n\r\ncoordinate: {}\r\nclock: 7alive: x\r\n";
  for (const char c : released) edited += c == '\n' ? " \r\n" : std::string(1, c);
  Snapshot clean, odd;
  clean.replay(released);
  EXPECT_EQ(odd.replay(edited).first_skipped, 4U);
  EXPECT_EQ(odd.text(), clean.text());
  EXPECT_EQ(Snapshot::line("x\nleave", {}, Status::alive), "");
}

TEST_F(SerfSnapshot, UnrelatedFileIsNotModified) {
  options.snapshot_path = path;
  for (const std::string other : {"{\n  \"a\": 1\n}\n", "[\"key\"]",
                                  "\xff\xfe"
                                  "a"}) {
    write_file(path, other);
    EXPECT_TRUE(try_start(1).error().detail.starts_with(path + ":1: "));
    EXPECT_EQ(read_file(path), other);
  }
  options.snapshot_path = folder / "absent/snapshot";
  EXPECT_EQ(try_start(1).error().code, Errc::system);
}

}  // namespace
}  // namespace gossipod::serf::test
