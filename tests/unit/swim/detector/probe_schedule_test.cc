// The probe schedule of a whole cluster, in which each member has its own table.
#include "swim/detector/probe_schedule.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/rng.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr Duration interval = 1s;

class Member {
 public:
  Member(const std::string& name, const std::vector<std::string>& all, Duration ahead)
      : context{Config{}, given()} {
    for (const std::string& other : all) meet(other);
    context.self = *table.find(name);
    schedule.on_wall_clock(ahead);
  }
  void meet(const std::string& name) {
    table.add(context.pool->intern({.name = name, .address = {}, .metadata = {}, .versions = {}}),
              {MemberState::alive, Incarnation{1}}, TimePoint{});
  }
  void lose(const std::string& name) {
    table.set_state(*table.find(name), MemberState::dead, TimePoint{});
  }
  std::string ask(TimePoint now) {
    const auto target = schedule.next_target(now);
    return target ? std::string{table[*target].identity->name()} : std::string{};
  }

  NodeContext given() {
    return {.local = {}, .pool = std::make_shared<IdentityPool>(1), .counters = &counters};
  }
  Counters counters;
  Context context;
  MemberTable table{*context.pool, context.rng};
  Observations observed{context};
  JoinPhase phase;
  ProbeSchedule schedule{context, observed, phase, table};
  TimePoint turn{};
};

class ProbeScheduleTest : public testing::Test {
 protected:
  void meet(int count, Duration spread = {}) {
    for (int i = 0; i < count; ++i) names.push_back("m" + std::to_string(i));
    Rng rng{7};
    for (const std::string& name : names) {
      const Duration off = spread > 0s ? Duration{rng.below(spread)} - spread / 2 : Duration{0};
      members.push_back(std::make_unique<Member>(name, names, 1000h + off));
      Member& member = *members.back();
      member.ask(TimePoint{} + 10s);  // computes its rank
      member.turn = member.schedule.next_turn(TimePoint{} + 10s);
    }
  }
  // Returns the times at which each member is probed.
  std::map<std::string, std::vector<TimePoint>> run(TimePoint until) {
    std::map<std::string, std::vector<TimePoint>> asked;
    for (;;) {
      const auto next = std::ranges::min_element(
          members, {}, [](const std::unique_ptr<Member>& member) { return member->turn; });
      Member& member = **next;
      if (member.turn > until) return asked;
      asked[member.ask(member.turn)].push_back(member.turn);
      member.turn = member.schedule.next_turn(member.turn);
    }
  }
  // The longest time between two probes of the same member.
  static Duration longest_gap(const std::map<std::string, std::vector<TimePoint>>& asked) {
    Duration longest{};
    for (const auto& [name, at] : asked) {
      for (std::size_t i = 1; i < at.size(); ++i) longest = std::max(longest, at[i] - at[i - 1]);
    }
    return longest;
  }

  std::vector<std::string> names;
  std::vector<std::unique_ptr<Member>> members;
};

TEST_F(ProbeScheduleTest, EachMemberIsProbedOncePerInterval) {
  for (const int count : {2, 3, 10, 50, 173}) {
    names.clear();
    members.clear();
    meet(count);
    const auto asked = run(TimePoint{} + 10s + 3 * count * interval);
    ASSERT_EQ(asked.size(), names.size());
    // The next prober's slot is later by up to one step plus its share of the interval.
    EXPECT_LE(longest_gap(asked), interval + interval / 20 + 2 * interval / count) << count;
  }
}

TEST_F(ProbeScheduleTest, EachMemberProbesAllOthersInTurn) {
  meet(20);
  for (const auto& member : members) {
    std::set<std::string> asked;
    for (int i = 0; i < 19; ++i) {
      asked.insert(member->ask(member->turn));
      member->turn = member->schedule.next_turn(member->turn);
    }
    EXPECT_EQ(asked.size(), 19u);
    EXPECT_FALSE(asked.contains(std::string{member->table[member->context.self].identity->name()}));
  }
}

// A skew of 100 ms is harmless. More leaves gaps, but every member is still probed.
TEST_F(ProbeScheduleTest, ClockSkewLeavesOnlyBoundedGaps) {
  meet(30, 100ms);
  EXPECT_LE(longest_gap(run(TimePoint{} + 100s)), interval + 300ms);
  names.clear();
  members.clear();
  meet(30, 1h);
  const auto asked = run(TimePoint{} + 100s);
  EXPECT_EQ(asked.size(), 30u);
  EXPECT_LE(longest_gap(asked), 12 * interval);
}

// Each membership change shifts this node's rank, which could skip a member for a long time.
TEST_F(ProbeScheduleTest, SkippedMembersAreProbedFirst) {
  meet(30);
  Member& member = *members.front();
  std::map<std::string, int> last;
  int longest = 0;
  for (int turn = 0; turn < 3000; ++turn) {
    const std::string newcomer = "new" + std::to_string(turn);
    member.meet(newcomer);
    if (turn > 0) member.lose("new" + std::to_string(turn - 1));
    const std::string asked = member.ask(member.turn);
    member.turn = member.schedule.next_turn(member.turn);
    if (asked.starts_with("m")) {
      longest = std::max(longest, turn - std::exchange(last[asked], turn));
    }
  }
  EXPECT_EQ(last.size(), 29u);
  EXPECT_LE(longest, 4 * 31);
}

TEST(ProbeSchedule, ANodeThatMissesEverySecondIntervalStillProbesInTurn) {
  Member member{"a", {"a", "b", "c"}, 0s};
  std::string last;
  for (TimePoint now{10s}; now < TimePoint{20s}; now += 2 * interval) {
    const std::string target = member.ask(now);
    EXPECT_NE(target, last);
    last = target;
  }
}

TEST_F(ProbeScheduleTest, ASingleNodeHasNoTarget) {
  meet(1);
  EXPECT_EQ(members.front()->ask(TimePoint{} + 20s), "");
}

TEST(ProbeSchedule, IsInactiveWithoutAWallClock) {
  Counters counters;
  const NodeContext given{
      .local = {}, .pool = std::make_shared<IdentityPool>(1), .counters = &counters};
  Context context{Config{}, given};
  const MemberTable table{*context.pool, context.rng};
  Observations observed{context};
  JoinPhase phase;
  ProbeSchedule schedule{context, observed, phase, table};
  EXPECT_FALSE(schedule.holds());
  schedule.on_wall_clock(5s);
  EXPECT_TRUE(schedule.holds());
}

}  // namespace
}  // namespace gossipod::swim
