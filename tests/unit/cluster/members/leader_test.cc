#include <gossipod/leader.h>
#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "unit/cluster/snapshot.h"
#include "unit/cluster/village.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;
using test::snapshot;
using Clock = std::chrono::system_clock;

std::string first_of(const std::vector<test::Person>& people) {
  const auto first = leader_hint(snapshot(people));
  return first ? first->name : "nobody";
}

TEST(LeaderHint, IsTheOldestCandidate) {
  EXPECT_EQ(first_of({}), "nobody");
  EXPECT_EQ(first_of({{"anna"}, {"bert", "no candidate"}}), "nobody");
  EXPECT_EQ(first_of({{"anna", "candidate=20"}, {"bert", "candidate=9"}, {"carl"}}), "bert");
  EXPECT_EQ(first_of({{"bert", "candidate=9"}, {"anna", "candidate=9"}}), "anna");
  EXPECT_EQ(first_of({{"anna", "candidate=1", MemberState::dead},
                      {"bert", "candidate=2", MemberState::left},
                      {"carl", "candidate=3", MemberState::suspect},
                      {"dora", "candidate=4"}}),
            "carl");
}

TEST(LeaderHint, FindsTheTokenInOtherMetadata) {
  const auto reads = [](std::string metadata) {
    return first_of({{"anna", std::move(metadata)}}) == "anna";
  };
  EXPECT_TRUE(reads("role=db candidate=17 zone=2"));
  EXPECT_TRUE(reads(R"({"leader":"candidate=17","zone":2})"));
  EXPECT_TRUE(reads("candidate=x candidate=17"));
  EXPECT_TRUE(reads("candidate=18446744073709551615"));
  EXPECT_FALSE(reads("candidate="));
  EXPECT_FALSE(reads("candidate=-1"));
  EXPECT_FALSE(reads("candidate=17th"));
  EXPECT_FALSE(reads("no-candidate=17"));
  EXPECT_FALSE(reads("candidate=18446744073709551616"));
}

TEST(LeaderHint, ALaterCandidateRanksLastDespiteClockSkew) {
  const Clock::time_point noon{1'000s};
  EXPECT_EQ(candidacy(Members{}, noon), "candidate=1000000");
  EXPECT_EQ(candidacy(snapshot({{"anna", "candidate=7"}}), noon), "candidate=1000000");
  EXPECT_EQ(candidacy(snapshot({{"anna", "candidate=2000000"}}), noon), "candidate=2000001");
  EXPECT_EQ(candidacy(Members{}, Clock::time_point{-5s}), "candidate=0");
  const std::string top = "candidate=18446744073709551615";
  EXPECT_EQ(candidacy(snapshot({{"anna", top}}), noon), top);
}

// Three members in virtual time agree on each leader.
TEST(LeaderHandler, ReportsLeaderChanges) {
  struct Log final : EventHandler {
    void on_join(const Member&) override { ++joins; }
    int joins = 0;
  };
  test::Village village;
  std::vector<std::string> reported;
  const auto log = std::make_shared<Log>();
  Parts parts;
  parts.handler = std::make_shared<LeaderHandler>(
      [&](const std::optional<Member>& first) {
        reported.push_back(first ? first->name : "nobody");
      },
      log);
  Gossipod watcher = village.start("watcher", 1, parts);
  std::optional<Gossipod> dora = village.start("dora", 2);
  Gossipod bert = village.start("bert", 3);
  const auto stand = [](Gossipod& node) {
    ASSERT_TRUE(node.join({"10.0.0.1", "10.0.0.2"}, 5s));  // at least one is a peer
    ASSERT_TRUE(node.set_metadata("db " + candidacy(node.members()), 5s));
  };
  const auto first_is = [](std::string_view name) {
    return [name](const Members& members) {
      const auto first = leader_hint(members);
      return (first ? first->name : "nobody") == name;
    };
  };
  stand(*dora);
  ASSERT_TRUE(watcher.wait_until(first_is("dora"), 10s));
  stand(bert);  // a smaller name, but a later candidacy
  stand(watcher);
  village.loop->run_for(10s);
  EXPECT_EQ(reported, (std::vector<std::string>{"dora"}));
  EXPECT_TRUE(first_is("dora")(bert.members()));

  dora.reset();  // as a crash
  ASSERT_TRUE(watcher.wait_until(first_is("bert"), 60s));
  ASSERT_TRUE(bert.leave(5s));
  ASSERT_TRUE(watcher.wait_until(first_is("watcher"), 10s));
  ASSERT_TRUE(watcher.set_metadata("db", 5s));  // withdraws
  village.loop->run_for(1s);
  EXPECT_EQ(reported, (std::vector<std::string>{"dora", "bert", "watcher", "nobody"}));
  EXPECT_EQ(log->joins, 3);
}

}  // namespace
}  // namespace gossipod
