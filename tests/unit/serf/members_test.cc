// Membership: tags, joins, leaves and failures.
#include <gtest/gtest.h>

#include "lone_machine.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

using SerfMembers = VirtualFleet;

TEST(SerfIntents, ClockIsMonotonicAndDoesNotOverflow) {
  LamportClock clock;
  EXPECT_EQ(clock.time(), 1U);
  for (const LamportTime used : {41U, 41U, 30U}) {
    EXPECT_TRUE(clock.witness(used));
    EXPECT_EQ(clock.time(), 42U);
  }
  clock.advance_to(UINT64_MAX);
  EXPECT_FALSE(clock.witness(1ULL << 63U));
  clock.advance_to(1ULL << 63U);
  EXPECT_TRUE(clock.witness(1ULL << 63U));
}

TEST(SerfIntents, BufferedUntilTheMemberJoins) {
  LoneMachine lone;
  for (const char* name : {"a", "b", "c"}) {
    EXPECT_TRUE(lone.receive(JoinIntent{5, name}));
    EXPECT_FALSE(lone.receive(JoinIntent{5, name}));
  }
  EXPECT_FALSE(lone.receive(LeaveIntent{4, "a"}));
  EXPECT_TRUE(lone.receive(LeaveIntent{6, "b"}));
  EXPECT_FALSE(lone.receive(LeaveIntent{6, "b"}));
  lone.mark_alive("a", 2);
  lone.mark_alive("b", 3);
  lone.pass(6min);
  lone.mark_alive("c", 4);
  EXPECT_EQ(lone.status_of("a"), Status::alive);
  EXPECT_EQ(lone.time_of("a"), 5U);
  EXPECT_EQ(lone.status_of("b"), Status::leaving);
  EXPECT_FALSE(lone.receive(JoinIntent{6, "b"}));
  EXPECT_EQ(lone.time_of("c"), 0U);
}

TEST(SerfIntents, StaleIntentsAreIgnored) {
  LoneMachine lone;
  lone.mark_alive("a", 2);
  EXPECT_TRUE(lone.receive(JoinIntent{12, "a"}));
  EXPECT_FALSE(lone.receive(LeaveIntent{12, "a"}));
  EXPECT_TRUE(lone.receive(LeaveIntent{14, "a"}));
  EXPECT_EQ(lone.status_of("a"), Status::leaving);
  EXPECT_EQ(lone.machine.stats().member_time, 15U);
  EXPECT_EQ(lone.time_of("a"), 13U);  // otherwise a peer would ignore the leave intent
  EXPECT_TRUE(lone.receive(JoinIntent{15, "a"}));
  EXPECT_EQ(lone.status_of("a"), Status::alive);
}

TEST(SerfIntents, SwimLeaveIsGracefulAndIntentsDoNotLoop) {
  LoneMachine lone;
  lone.mark_alive("a", 2);
  lone.mark_dead("a", "a");
  EXPECT_EQ(lone.status_of("a"), Status::left);
  EXPECT_TRUE(lone.receive(LeaveIntent{3, "a"}));
  EXPECT_TRUE(lone.receive(LeaveIntent{5, "a"}));
  EXPECT_FALSE(lone.receive(LeaveIntent{3, "a"}) || lone.receive(LeaveIntent{5, "a"}));
  const State state = lone.state();
  EXPECT_EQ(*state.left, std::vector<std::string_view>{"a"});
  EXPECT_EQ(std::tuple(state.member_time, state.event_time, state.query_time), std::tuple(6, 1, 1));
}

TEST(SerfIntents, PruneOfALeavingMemberIsDeferred) {
  LoneMachine lone;
  lone.mark_alive("a", 2);
  lone.receive(LeaveIntent{3, "a", true});
  EXPECT_EQ(lone.status_of("a"), Status::leaving);
  lone.mark_dead("a", "b");
  EXPECT_EQ(lone.status_of("a"), Status::none);
}

TEST(SerfIntents, MissedForceLeaveIsRefutedAfterAPushPull) {
  LoneMachine lone;
  State state{.member_time = 8};
  state.status_times.emplace().emplace_back("n1", 7);
  lone.merge(as_bytes(encode(state)));
  EXPECT_EQ(lone.time_of("n1"), 8U);
  EXPECT_EQ(lone.queued(), 1U);
  for (int i = 0; i < 2; ++i) lone.receive(LeaveIntent{8, "n1"});
  EXPECT_EQ(lone.time_of("n1"), 9U);
}

// A Serf agent refutes only an intent that is newer than its own join intent.
TEST(SerfIntents, AResentForceLeaveIsNewerThanAJoinIntentOfTheSameTime) {
  LoneMachine lone;
  lone.mark_alive("a", 2);
  lone.receive(LeaveIntent{5, "a"});
  lone.receive(JoinIntent{5, "a"});
  lone.sent(LeaveIntent::type);
  lone.merge(as_bytes(encode(State{.member_time = 6})));
  std::array<std::uint8_t, limits::packet_bytes> out{};
  const auto packet = lone.machine.node().poll_transmit(lone.now, out);
  ASSERT_TRUE(packet);
  const auto resent = decode<LeaveIntent>(Bytes{out}.subspan(1, packet->bytes - 1));
  ASSERT_TRUE(resent);
  EXPECT_EQ(resent->ltime, 6U);
}

// The peer adds 1 to the time of a member that has left, and would then ignore the join intent.
TEST(SerfIntents, AJoinIntentThatOvertakesTheRejoinDoesNotRaiseTheTimeOfTheLeave) {
  LoneMachine lone;
  lone.mark_alive("a", 2);
  lone.receive(LeaveIntent{5, "a"});
  lone.mark_dead("a", "a");
  lone.receive(JoinIntent{7, "a"});
  EXPECT_EQ(lone.time_of("a"), 5U);
  lone.receive(LeaveIntent{8, "a"});
  EXPECT_EQ(lone.time_of("a"), 8U);
}

TEST(SerfIntents, IntentsForUnknownMembersAreBounded) {
  LoneMachine lone;
  for (std::size_t i = 0; i < limits::serf_absent_max; ++i)
    lone.receive(JoinIntent{1, std::to_string(i)});
  EXPECT_EQ(lone.queued(), limits::serf_queue_max);
  lone.receive(JoinIntent{1, "one more"});
  lone.mark_alive("one more", 2);
  EXPECT_EQ(lone.time_of("one more"), 0U);
}

TEST_F(SerfMembers, OptionsAreChecked) {
  for (std::uint8_t protocol = 1; protocol <= 6; ++protocol) {
    options.protocol = protocol;
    const auto node = try_start(1);
    EXPECT_EQ(node ? node->local_member().versions.delegate_current : 0,
              protocol % 5 == 1 ? 0 : protocol);
  }
  options = {.tags = {{"k", std::string(506, 'x')}}};
  EXPECT_EQ(try_start(1).error().detail, "Encoded length of tags exceeds limit of 512 bytes");
  options = {.user_event_size_limit = 9217};
  EXPECT_EQ(try_start(1).error().field, "user_event_size_limit");
  options = {.tombstone_timeout = Duration::max()};
  EXPECT_EQ(try_start(1).error().field, "tombstone_timeout");
  EXPECT_STREQ(to_string(Status::leaving), "leaving");
  EXPECT_STREQ(to_string(Status{9}), "unknown");
}

struct Role {
  std::string name;
  [[nodiscard]] std::string encode() const { return name; }
  static std::optional<Role> decode(std::string_view bytes) { return Role{std::string{bytes}}; }
};

TEST_F(SerfMembers, JoinAndSeeEachOthersTags) {
  options.tags = {{"role", "web"}, {"dc", "east"}};
  EXPECT_EQ(start(1).stats().members, 1U);
  options.protocol = 2;
  start(2);
  join(2);
  pass(1s);
  EXPECT_EQ(events_of(1), (Texts{"member-join n1", "member-join n2"}));
  EXPECT_EQ(n(1).stats().member_time, 2U);
  EXPECT_EQ(seen(2, 1).tags, options.tags);
  EXPECT_EQ(seen(1, 2).tags, (Tags{{"role", "web"}}));
  EXPECT_TRUE(n(1).set_tags({{"role", Role{"db"}.encode()}}));
  EXPECT_EQ(events_of(2).back(), "member-update n1");
  EXPECT_EQ(metadata_of<Role>(seen(2, 1), "role")->name, "db");
  EXPECT_FALSE(metadata_of<Role>(seen(2, 1), "dc"));
  EXPECT_EQ(n(1).set_tags({{"k", std::string(600, 'x')}}).error().code, Errc::too_large);
  EXPECT_EQ(n(1).local_member().tags, seen(2, 1).tags);
}

TEST_F(SerfMembers, FailedAndLeftMembersAreReapedAfterTheirTimeouts) {
  config.with_reconnect_timeout(1min);
  options.tombstone_timeout = 2min;
  start_cluster(3);
  n(2).stop();
  pass(1s);
  EXPECT_TRUE(n(3).leave(20s));
  pass(50s);
  EXPECT_EQ(events_of(1), (Texts{"member-failed n2", "member-leave n3"}));
  pass(1min);
  EXPECT_EQ(events_of(1), Texts{"member-reap n2"});
  pass(1min);
  EXPECT_EQ(events_of(1), Texts{"member-reap n3"});
  EXPECT_EQ(n(1).members().size(), 1U);
}

TEST_F(SerfMembers, LeaveAndRejoinWithNewTags) {
  options.retry_seeds = false;
  start_cluster(3);
  for (const char* role : {"web", "db"}) {
    EXPECT_TRUE(n(1).leave(20s) && n(1).leave(1s));
    EXPECT_EQ(n(1).local_member().status, Status::left);
    EXPECT_EQ(n(1).join(address(2), 1s).error().code, Errc::left);
    n(1).stop();
    n(1).stop();
    EXPECT_EQ(n(1).event("x", "").error().code, Errc::stopped);
    pass(5s);
    options.tags = {{"role", role}};
    start(1);
    pass(10min);  // it was their seed, but they must not reconnect to it
    EXPECT_EQ(n(1).members().size(), 1U);
    join(1, 2);
    pass(2min);
    EXPECT_EQ(events_of(3), (Texts{"member-leave n1", "member-join n1"}));
    EXPECT_EQ(seen(3, 1).status, Status::alive);
    EXPECT_EQ(seen(3, 1).tags, options.tags);
    EXPECT_EQ(n(3).stats().intent_queue, 0U);
  }
}

TEST_F(SerfMembers, RestartedMemberIsReconnected) {
  start_cluster(2);
  n(2).stop();
  pass(2min);
  start(2);
  pass(40s);
  EXPECT_EQ(events_of(1), (Texts{"member-failed n2", "member-join n2"}));
  options = {.tags = {{"a", "b"}}, .protocol = 4};
  start(2);
  join(2);
  pass(5s);
  EXPECT_EQ(events_of(1), Texts{"member-update n2"});
  EXPECT_EQ(seen(1, 2).versions.delegate_current, 4);
}

// n3 learns from its seed that n2 has left, and misses the join intent of n2.
TEST_F(SerfMembers, AMemberThatHasRejoinedDoesNotStayLeaving) {
  start_cluster(2);
  ASSERT_TRUE(n(2).leave(10s));
  nodes.erase(2);
  start(3);
  join(3);
  loop->set_group(seen(3, 3).endpoint, 1);
  start(2);
  join(2);
  pass(2500ms);
  loop->heal_all();
  for (int i = 0; i < 50 && seen(3, 2).status == Status::none; ++i) pass(100ms);
  pass(2s);
  EXPECT_EQ(seen(3, 2).status, Status::alive);
}

TEST_F(SerfMembers, NobodyStaysLeavingAfterRestartsUnderPacketLoss) {
  start_cluster(6);
  for (int round = 0; round < 60; ++round) {
    loop->set_conditions({});
    for (int i = 2; i <= 6; ++i) ASSERT_TRUE(n(i).leave(10s));
    loop->set_conditions({.loss_per_thousand = 300});
    for (int i = 2; i <= 6; ++i) {
      start(i);
      join(i);
    }
    pass(8s);
    for (int by = 1; by <= 6; ++by) {
      for (const Member& member : n(by).members()) {
        ASSERT_NE(member.status, Status::leaving) << round << ": n" << by << ", " << member.name;
      }
    }
  }
}

TEST_F(SerfMembers, ALeaveIntentSoonAfterTheJoinCausesNoFloodOfPushPulls) {
  start_cluster(100);
  const auto streams = [&] { return n(100).node().stats()[Counter::streams_accepted]; };
  const auto before = streams();
  // The delay keeps the member listed as leaving for more than a second.
  loop->set_delay(seen(100, 100).endpoint, 700ms);
  ASSERT_TRUE(n(1).force_leave("n100"));
  pass(5s);
  EXPECT_LE(streams() - before, 10U);
  EXPECT_EQ(seen(2, 100).status, Status::alive);
}

TEST_F(SerfMembers, ForceLeaveAndPrune) {
  EXPECT_TRUE(start(1).force_leave("nobody"));
  start_cluster(5);
  n(3).stop();
  n(4).stop();
  pass(1min);
  events_of(2);
  EXPECT_TRUE(n(1).force_leave("n3"));
  EXPECT_EQ(seen(2, 3).status, Status::left);
  EXPECT_TRUE(n(1).force_leave("n3", true) && n(1).force_leave("n4", true));
  n(5).stop();  // the failure is not detected yet
  EXPECT_TRUE(n(1).force_leave("n5", true));
  start(3);
  pass(5min);
  EXPECT_EQ(events_of(2), (Texts{"member-leave n3", "member-reap n3", "member-leave n4",
                                 "member-reap n4", "member-leave n5", "member-reap n5"}));
  EXPECT_EQ(n(1).members().size(), 2U);
}

TEST_F(SerfMembers, LiveMemberRefutesAForceLeave) {
  start_cluster(3);
  for (const bool prune : {false, true}) {
    EXPECT_TRUE(n(1).force_leave("n3", prune) && n(3).force_leave("n3", prune));
    pass(1s);
    for (int i = 1; i <= 3; ++i) EXPECT_EQ(seen(i, 3).status, Status::alive);
  }
  n(3).stop();
  pass(5s);
  EXPECT_EQ(events_of(1), Texts{"member-failed n3"});
}

TEST_F(SerfMembers, MissedForceLeaveIsResent) {
  disable_fallback();
  start_cluster(3);
  for (const int i : {1, 2}) loop->cut_datagrams(seen(1, i).endpoint, seen(1, 3).endpoint);
  EXPECT_TRUE(n(1).force_leave("n3"));
  pass(10s);
  EXPECT_EQ(seen(2, 3).status, Status::leaving);
  loop->heal_all();
  pass(1min);
  EXPECT_EQ(seen(2, 3).status, Status::alive);
}

TEST_F(SerfMembers, ReturnsAtANewAddressWithinSecondsOfItsDeath) {
  config.with_dead_reclaim_time(1ms);
  for (const Duration downtime : {0s, 1s, 2s, 4s, 20s}) {
    nodes.clear();
    start_cluster(5);
    const Endpoint old = seen(1, 5).endpoint;
    for (int i = 1; i <= 4; ++i) loop->cut(seen(1, i).endpoint, old);
    nodes.erase(5);
    pass(downtime);
    std::optional<Result<JoinReport>> joined;
    SerfAsync::join(start(6, "n5"), Texts{address(1)}, {}, Replay::no,
                    [&](Result<JoinReport> result) { joined = std::move(result); });
    for (int i = 0; seen(1, 5).endpoint == old && seen(1, 5).status == Status::alive; ++i) {
      ASSERT_LT(i, 600);
      ASSERT_FALSE(joined);
      pass(100ms);
    }
    pass(3s);
    EXPECT_TRUE(joined && *joined);
    for (const int i : {1, 2, 3, 4, 6}) {
      EXPECT_EQ(seen(i, 5).status, Status::alive);
      EXPECT_EQ(ip_to_string(seen(i, 5).endpoint), address(6));
    }
    loop->heal_all();
  }
}

TEST_F(SerfMembers, ARestartedMemberSurvivesAVoteForItsEarlierRun) {
  config.with_dead_reclaim_time(1ms);
  start_cluster(3);
  loop->lose_host(seen(1, 3).endpoint);
  nodes.erase(3);
  start(4, "n3");
  join(1, 4);
  EXPECT_TRUE(n(4).join(address(1), 1min));
  pass(1min);
  EXPECT_GT(facts->count[Fact::Id::serf_name_vote], 0);
  EXPECT_EQ(facts->count[Fact::Id::name_in_use], 1);
  EXPECT_TRUE(n(4).is_running());
  EXPECT_EQ(ip_to_string(seen(2, 3).endpoint), address(4));
}

TEST_F(SerfMembers, APausedMemberDoesNotEvictItsReplacement) {
  config.with_dead_reclaim_time(1ms);
  start_cluster(3);
  loop->stall(seen(1, 3).endpoint, 20s);
  EXPECT_TRUE(start(4, "n3").join(address(1), 19s));
  for (int second = 0; second < 120; ++second) {
    pass(1s);
    for (const int i : {1, 2}) ASSERT_EQ(ip_to_string(seen(i, 3).endpoint), address(4));
  }
  EXPECT_TRUE(n(4).is_running());
  EXPECT_FALSE(n(3).is_running());
}

// The duplicate learns the member list, because the owner of the name is suspected at first.
TEST_F(SerfMembers, TheLeaveOfARejectedDuplicateDoesNotRemoveTheOwnerOfTheName) {
  start_cluster(4);
  loop->stall(seen(1, 3).endpoint, 4500ms);
  pass(3500ms);
  ASSERT_EQ(start(5, "n3").join(address(1), 20s).error().code, Errc::name_taken);
  ASSERT_EQ(n(5).members().size(), 4U);
  (void)events_of(1);
  EXPECT_TRUE(n(5).leave(20s));
  EXPECT_TRUE(n(5).leave(20s));
  for (int steps = 0; steps < 600; ++steps) {
    ASSERT_EQ(seen(1, 3).status, Status::alive);
    pass(100ms);
  }
  EXPECT_EQ(events_of(1), Texts{});
}

TEST_F(SerfMembers, TheOwnerOfANameLeavesGracefullyAfterItHasMetADuplicate) {
  start_cluster(2);
  start(4, "n3");
  ASSERT_TRUE(start(3).join(address(1), 5s));
  ASSERT_EQ(n(3).join(address(4), 5s).error().code, Errc::name_taken);
  nodes.erase(4);
  EXPECT_TRUE(n(3).leave(20s));
  EXPECT_EQ(seen(1, 3).status, Status::left);
}

TEST_F(SerfMembers, AReplacementCanLeaveAsSoonAsItIsAccepted) {
  config.with_dead_reclaim_time(1ms);
  for (int runs = 0; runs < 20; ++runs) {
    nodes.clear();
    loop->heal_all();
    start_cluster(3);
    const Endpoint old = seen(1, 3).endpoint;
    for (const int i : {1, 2}) loop->cut(seen(1, i).endpoint, old);
    nodes.erase(3);
    SerfAsync::join(start(4, "n3"), Texts{address(1)}, {}, Replay::no, [](const auto&) {});
    for (int steps = 0; seen(1, 3).endpoint == old; ++steps) {
      ASSERT_LT(steps, 6000);
      pass(10ms);
    }
    EXPECT_TRUE(n(4).leave(20s));
    EXPECT_EQ(seen(1, 3).status, Status::left);
  }
}

TEST_F(SerfMembers, JoinWithADuplicateNameFails) {
  start_cluster(1);  // there are no voters
  EXPECT_EQ(start(2, "n1").join(address(1), 20s).error().code, Errc::name_taken);
  pass(1min);
  EXPECT_GT(facts->count[Fact::Id::serf_name_vote], 0);
  EXPECT_TRUE(n(1).is_running());
}

TEST_F(SerfMembers, MajorityWinsANameConflictWhenClustersMerge) {
  start_cluster(4);
  start(5, "n1");
  start(6);
  join(6, 5);
  join(6, 2);
  pass(5min);
  EXPECT_TRUE(n(1).is_running());
  EXPECT_FALSE(n(5).is_running());
  EXPECT_EQ(events_of(5).back(), "name-lost");
}

TEST_F(SerfMembers, VetoesAndNameValidation) {
  struct Veto : swim::Delegate {
    std::string refuse_merge(const wire::PushPull&) noexcept override {
      return std::to_string(++asked);
    }
    int asked = 0;
  };
  start(2, "n 2");
  options.validate_node_names = true;
  EXPECT_FALSE(try_start(1, "n 1") || try_start(1, std::string(129, 'n')));
  start(1);
  join(2);
  EXPECT_EQ(n(1).members().size(), 1U);
  const auto veto = std::make_shared<Veto>();
  parts.delegate = veto;
  start(3);
  EXPECT_FALSE(start(4).join(address(3), 5s));
  EXPECT_EQ(veto->asked, 2);
}

TEST_F(SerfMembers, NodeWithoutSerfLayerLogsThatOnce) {
  start_cluster(3);
  auto plain = Gossipod::start(
      *config.with_name("n9").with_addr(address(9)).with_delegate_versions(2, 5, 5).build(), parts);
  EXPECT_TRUE(plain->join(address(1), 5s));
  pass(1min);
  EXPECT_EQ(seen(3, 9).status, Status::alive);
  EXPECT_EQ(facts->count[Fact::Id::serf_missing], 1);
}

}  // namespace
}  // namespace gossipod::serf::test
