// Tests of the wait after a partition, and of the member states that it depends on.
#include "app/agent/view/return_wait.h"

#include <gtest/gtest.h>

#include <array>

#include "app/agent/view/awaited_peers.h"
#include "app/agent/view/host_table.h"

namespace gossipod::app::agent {
namespace {

using namespace std::chrono_literals;

constexpr ReturnWait::Time start{1h};

TEST(ReturnWait, LastsOneIntervalIfAllMembersAreBack) {
  ReturnWait wait{1s};
  EXPECT_FALSE(wait.continues(start, true));
  wait.restart(start, start + 10min);
  EXPECT_TRUE(wait.continues(start + 999ms, false));
  EXPECT_FALSE(wait.continues(start + 1s, false));
}

TEST(ReturnWait, EndsWithTheLastReturnAndIgnoresLaterFailures) {
  ReturnWait wait{1s};
  wait.restart(start, start + 10min);
  EXPECT_TRUE(wait.continues(start + 1500ms, true));
  EXPECT_FALSE(wait.continues(start + 1600ms, false));
  EXPECT_FALSE(wait.continues(start + 1700ms, true));
}

TEST(ReturnWait, LastsFiveIntervalsIfAMemberNeverReturns) {
  ReturnWait wait{1s};
  wait.restart(start, start + 10min);
  EXPECT_TRUE(wait.continues(start + 4999ms, true));
  EXPECT_FALSE(wait.continues(start + 5s, true));
}

TEST(ReturnWait, EndsAtTheLimitOfTheIsolation) {
  ReturnWait wait{1s};
  wait.restart(start, start + 100ms);
  EXPECT_TRUE(wait.continues(start + 99ms, true));
  EXPECT_FALSE(wait.continues(start + 100ms, true));
}

TEST(AwaitedPeers, OnlyAPromptResponseEndsTheWaitForAbsentOnes) {
  const std::array peers{*Endpoint::from_ip("10.0.0.2", 1), *Endpoint::from_ip("10.0.0.3", 1)};
  AwaitedPeers awaited;
  awaited.expect(peers, start + 1s);
  EXPECT_FALSE(awaited.are_overdue(start + 1s));
  awaited.on_response(start + 1s);
  EXPECT_FALSE(awaited.are_overdue(start + 2s));

  awaited.expect(peers, start + 1s);
  awaited.on_response(start + 2s);
  awaited.erase(peers[0]);
  EXPECT_TRUE(awaited.are_overdue(start + 2s));
  awaited.erase(peers[1]);
  EXPECT_FALSE(awaited.are_overdue(start + 2s));
}

TEST(HostTable, MissesSuspectAndDeadMembersOfOtherHosts) {
  HostTable hosts{"a", *Endpoint::from_ip("10.0.0.1", 1)};
  const auto misses_after = [&](const char* name, const char* ip, MemberState state) {
    Member member;
    member.name = name;
    member.endpoint = *Endpoint::from_ip(ip, 2);
    member.state = state;
    hosts.update(member, state == MemberState::left);
    return hosts.has_missing_members();
  };
  EXPECT_FALSE(misses_after("local", "10.0.0.1", MemberState::dead));
  EXPECT_FALSE(misses_after("b", "10.0.0.2", MemberState::alive));
  EXPECT_TRUE(misses_after("c", "10.0.0.2", MemberState::suspect));
  EXPECT_FALSE(misses_after("c", "10.0.0.2", MemberState::alive));
  EXPECT_TRUE(misses_after("c", "10.0.0.2", MemberState::dead));
  EXPECT_FALSE(misses_after("c", "10.0.0.2", MemberState::left));
}

}  // namespace
}  // namespace gossipod::app::agent
