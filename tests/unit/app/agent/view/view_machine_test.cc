// Tests of the ViewMachine in virtual time. The probing interval is 1 s, and blind_max is 10 min.
#include "app/agent/view/view_machine.h"

#include <gtest/gtest.h>

#include "app/services/run_protocol.h"
#include "serf/messages.h"

namespace gossipod::app::agent {
namespace {

using namespace std::chrono_literals;

// The agent is "a". A member's first letter selects its host, so "a2" is on the agent's host.
struct AgentView : testing::Test {
  using Kind = Event::Kind;
  using State = ViewMachine::State;
  using Names = std::vector<std::string>;

  static Member member(const std::string& name) {
    Member made;
    made.name = name;
    made.endpoint = *Endpoint::from_ip("10.0.0." + std::to_string(name[0] - 'a' + 1),
                                       static_cast<std::uint16_t>(name.back()));
    return made;
  }
  void start(const Names& snapshot = {}) {
    std::set<Endpoint> peers;
    for (const std::string& name : snapshot) peers.insert(member(name).endpoint);
    machine.emplace(now, member("a"), 1s, settings, peers);
    live.clear();
    update();
  }
  void start_with(const Names& members) {
    start();
    emit(Kind::join, members);
  }
  void update() {
    output = machine->update(now, {.members = live.size() + 1 + unreported});
    probed.insert(output.probes.begin(), output.probes.end());
  }
  void pass(Duration time) {
    const auto end = now + time;
    while (now < end) {
      now = std::min<ViewMachine::Time>(output.next_update, end);
      update();
    }
  }
  void emit(Kind kind, const Names& names = {"a"}, bool announced = false) {
    for (const std::string& name : names) {
      Event event;
      event.kind = kind;
      event.member = member(name);
      event.member.state = kind == Kind::dead      ? MemberState::dead
                           : kind == Kind::leave   ? MemberState::left
                           : kind == Kind::suspect ? MemberState::suspect
                                                   : MemberState::alive;
      if (ties.contains(name))
        event.member.metadata = *serf::encode_tags({{std::string{agent_tag}, ties[name]}}, 5);
      if (announced) event.by = failure_reporter(name);
      if (kind == Kind::join) live.insert(name);
      if (kind == Kind::dead || kind == Kind::leave) live.erase(name);
      machine->on_event(now, event);
      update();
    }
  }
  void respond() {
    machine->on_response(now);
    update();
  }
  void remove(const std::string& name) {
    machine->on_removed(member(name));
    update();
  }
  // The answers that the agent gives.
  [[nodiscard]] std::string answers() const {
    EXPECT_TRUE(output.view.incomplete || !output.view.isolated);
    return output.view.isolated ? "none" : output.view.incomplete ? "positive" : "all";
  }

  ViewMachine::Time now{1h};
  Settings settings;
  std::map<std::string, std::string> ties;
  std::set<std::string> live, probed;
  std::size_t unreported = 0;  // members whose events have yet to arrive
  std::optional<ViewMachine> machine;
  ViewMachine::Output output;
};

TEST_F(AgentView, AnAgentWithoutSeedsIsReadyAtOnce) {
  start({"a2"});
  EXPECT_EQ(output.view, View{.joined = true});
}

TEST_F(AgentView, LosingAllHostsWithholdsAnswersUntilBlindMax) {
  for (const Names& hosts : {Names{"b"}, Names{"b", "c", "c2"}, Names{"b", "c", "d"}}) {
    for (const bool reports_isolation : {false, true}) {
      start_with(hosts);
      reports_isolation ? emit(Kind::isolated) : emit(Kind::dead, hosts);
      const char* const expected = hosts.back() == "d" ? "none" : "positive";
      EXPECT_EQ(answers(), expected);
      pass(1min);
      emit(Kind::dead, hosts);
      pass(9min - 1ms);
      EXPECT_EQ(answers(), expected);
      pass(1ms);
      EXPECT_EQ(output.view, (View{.joined = true, .alone = true}));
      EXPECT_EQ(machine->state(), State::expired);
    }
  }
}

TEST_F(AgentView, AnExpiredOutageEndsWithAResponseAndCanRecur) {
  start_with({"b"});
  emit(Kind::isolated);
  pass(11min);
  EXPECT_EQ(answers(), "all");
  emit(Kind::reconnected);
  EXPECT_EQ(machine->state(), State::connected);
  emit(Kind::dead, {"b"});
  EXPECT_EQ(answers(), "positive");
}

TEST_F(AgentView, ABlindMaxOfZeroWithholdsNothing) {
  settings.blind_max = 0s;
  start_with({"b"});
  emit(Kind::suspect, {"b"});
  emit(Kind::dead, {"b"});
  EXPECT_EQ(answers(), "all");
}

TEST_F(AgentView, LeavesAndAnnouncedFailuresAreNoOutage) {
  for (const Names& failed : {Names{}, Names{"b"}, Names{"b", "c", "d"}}) {
    for (const Kind kind : {Kind::leave, Kind::dead}) {
      start_with({"z"});
      emit(Kind::join, failed);
      emit(Kind::dead, failed);
      emit(kind, {"z"}, true);
      pass(10s);
      emit(Kind::isolated);
      EXPECT_EQ(answers(), "all");
    }
  }
}

TEST_F(AgentView, HostsThatReplacedEachOtherAreASmallCluster) {
  start();
  for (const char* host : {"b", "c", "d", "e"}) {
    emit(Kind::join, {host});
    EXPECT_EQ(answers(), "all");
    emit(Kind::dead, {host});
    EXPECT_EQ(answers(), "positive");
  }
}

TEST_F(AgentView, AnOutageEndsWhenAllFailedMembersAreRemoved) {
  start_with({"b", "c", "d"});
  emit(Kind::isolated);
  emit(Kind::dead, {"b", "c", "d"});
  remove("b");
  remove("c");
  EXPECT_EQ(answers(), "none");
  remove("d");
  EXPECT_EQ(answers(), "all");
}

TEST_F(AgentView, OneFailureAmongThreeHostsWithholdsNothing) {
  start_with({"b", "c"});
  emit(Kind::suspect, {"b"});
  EXPECT_EQ(probed, (std::set<std::string>{"b", "c"}));
  EXPECT_EQ(output.view, View{.joined = true});
  respond();
  emit(Kind::dead, {"b"});
  EXPECT_EQ(output.view, View{.joined = true});
  respond();
  pass(1min);
  EXPECT_EQ(answers(), "all");
}

TEST_F(AgentView, ADeathDuringUnansweredProbesGivesNoNegativeAnswer) {
  start_with({"b", "c"});
  emit(Kind::suspect, {"b"});
  pass(300ms);  // a firewall refuses connections, as a crashed member's host would
  emit(Kind::dead, {"b"});
  EXPECT_EQ(answers(), "positive");
  respond();
  EXPECT_EQ(answers(), "all");
}

TEST_F(AgentView, LocalMembersDoNotHideAPartition) {
  start_with({"b", "c", "c2", "d"});
  emit(Kind::suspect, {"b"});
  EXPECT_TRUE(probed.empty());  // the node itself would report isolation
  emit(Kind::join, {"a2"});
  emit(Kind::suspect, {"c"});
  EXPECT_EQ(output.probes, (Names{"b", "c", "d"}));
  EXPECT_TRUE(output.udp_only);
  pass(1499ms);
  EXPECT_EQ(output.view, (View{.joined = true, .in_doubt = true}));
  pass(1ms);
  EXPECT_EQ(answers(), "none");
  EXPECT_FALSE(output.udp_only);
  emit(Kind::reconnected);
  pass(1min);
  EXPECT_EQ(answers(), "none");
}

TEST_F(AgentView, TiedMembersAreOnTheirAgentsHost) {
  ties = {{"c", "b"}, {"d", "b"}, {"e", "a"}, {"f", "a2"}, {"g", "a2"}};
  start_with({"c", "d", "e", "f", "b", "a2", "g"});
  emit(Kind::dead, {"b", "c", "d"});
  EXPECT_EQ(answers(), "positive");
}

// A join lists the members in any order, and omits an agent that is dead.
TEST_F(AgentView, TheOrderOfJoinsDoesNotChangeTheNumberOfHosts) {
  ties = {{"c", "b"}, {"d", "b"}, {"e", "b"}};
  for (Names names : {Names{"b", "c", "d", "e"}, {"c", "d", "e"}, {"b", "b2", "c", "f"}}) {
    do {
      SCOPED_TRACE(testing::PrintToString(names));
      settings.start_join = {"10.0.0.2"};
      start_with(names);
      machine->on_progress(JoinProgress::start_join_done);
      machine->on_progress(JoinProgress::seeds_settled);
      update();
      EXPECT_EQ(answers(), "all");
      emit(Kind::dead, names);
      EXPECT_EQ(answers(), "positive");
    } while (std::ranges::next_permutation(names).found);
  }
}

TEST_F(AgentView, AfterAPartitionItWaitsOneToFiveIntervals) {
  for (const auto& [last_return, end] :
       {std::pair{0ms, 1000ms}, {1600ms, 1600ms}, {9000ms, 5000ms}}) {
    start_with({"b", "c", "d"});
    emit(Kind::suspect, {"c"});
    emit(Kind::isolated);
    emit(Kind::reconnected);
    for (auto time = 0ms; time < end; time += 100ms) {
      EXPECT_EQ(answers(), "none");
      if (time == last_return) emit(Kind::alive, {"c"});
      pass(100ms);
    }
    if (end == last_return) emit(Kind::alive, {"c"});
    EXPECT_EQ(answers(), "all");
    emit(Kind::dead, {"c"});
    EXPECT_EQ(answers(), "all");
  }
}

TEST_F(AgentView, BriefContactsDoNotExtendBlindMax) {
  settings.blind_max = 7s;
  start_with({"b", "c", "d"});
  emit(Kind::dead, {"b"});
  emit(Kind::isolated);
  emit(Kind::reconnected);
  pass(4s);
  emit(Kind::isolated);
  emit(Kind::reconnected);
  pass(2999ms);
  EXPECT_EQ(answers(), "none");
  pass(1ms);
  EXPECT_EQ(answers(), "all");
}

TEST_F(AgentView, GossipThatReachesAnIsolatedNodeIsNoContact) {
  start_with({"b"});
  emit(Kind::isolated);
  emit(Kind::dead, {"b"});
  emit(Kind::join, {"b"});
  pass(1min);
  EXPECT_EQ(answers(), "positive");
  respond();
  pass(1s);
  EXPECT_EQ(answers(), "all");
}

TEST_F(AgentView, AStartEndsWithTheLastEventOfTheJoin) {
  settings.retry_join = {"10.0.0.2"};
  start();
  emit(Kind::join, {"a2"});
  EXPECT_EQ(answers(), "none");
  EXPECT_FALSE(output.view.joined);
  unreported = 1;
  machine->on_progress(JoinProgress::seeds_settled);
  emit(Kind::join, {"b"});
  respond();
  EXPECT_EQ(answers(), "none");
  unreported = 0;
  emit(Kind::join, {"c"});
  EXPECT_EQ(output.view, View{.joined = true});
}

TEST_F(AgentView, OnlyAPromptResponseEndsTheWaitForTheSnapshotsMembers) {
  start({"b", "c"});
  pass(1s);
  emit(Kind::join, {"b"});
  EXPECT_EQ(answers(), "none");
  respond();
  EXPECT_EQ(answers(), "all");

  start({"b", "c"});
  pass(2s);
  emit(Kind::join, {"b"});
  respond();
  pass(3s);
  EXPECT_EQ(answers(), "none");
  emit(Kind::join, {"c"});
  EXPECT_EQ(answers(), "all");
}

TEST_F(AgentView, AStartEndsWhenTheSnapshotsMembersAreRemoved) {
  start({"b", "c"});
  machine->on_snapshot({member("c").endpoint});
  pass(1min);
  EXPECT_EQ(answers(), "none");
  EXPECT_TRUE(output.view.joined);  // so that a stopped cluster can start one host at a time
  machine->on_snapshot({});
  update();
  EXPECT_EQ(answers(), "all");
}

}  // namespace
}  // namespace gossipod::app::agent
