// Digest values, which must never change, and how differences are explained.
#include "swim/common/digest.h"

#include <gtest/gtest.h>

#include <string>

#include "base/rng.h"
#include "swim/members/recent_changes.h"

namespace gossipod::swim::test {
namespace {

using namespace std::chrono_literals;

TEST(Digest, MatchesTheReferenceValues) {
  struct Golden {
    const char* name;
    std::uint64_t hash;
    std::uint32_t part;  // at incarnation 7
  };
  for (const Golden& golden :
       {Golden{"", 0x153d52d3ec97855c, 0x728bfdda},
        {"a", 0x7a85849a921111b9, 0xb6965f1d},
        {"node-1", 0xe553ca9a7f2e89d3, 0x5c055bf3},
        {"node-2", 0xdede2e8285ef6bda, 0xd894dbf2},
        {"a much longer name of a member", 0x73d2634d19312a21, 0xef1ec3e9}}) {
    EXPECT_EQ(common_hash(golden.name), golden.hash) << golden.name;
    EXPECT_EQ(digest_part(golden.name, Incarnation{7}), golden.part) << golden.name;
  }
}

// Otherwise the wrong change would explain a difference.
TEST(Digest, StepsOfIncarnationsDiffer) {
  std::vector<std::uint32_t> steps;
  for (int i = 0; i < 2000; ++i) {
    const std::string name = "node-" + std::to_string(i / 4);
    const auto at = static_cast<std::uint32_t>(i % 4);
    steps.push_back(digest_part(name, Incarnation{at + 1}) - digest_part(name, Incarnation{at}));
  }
  std::ranges::sort(steps);
  EXPECT_EQ(std::ranges::adjacent_find(steps), steps.end());
}

class RecentChangesTest : public testing::Test {
 protected:
  void change(std::uint32_t member, std::uint32_t by) {
    digest += by;
    changes.add(now += 1s, MemberIndex{member}, digest);
  }
  std::vector<std::uint32_t> explained(std::uint32_t difference) {
    std::vector<std::uint32_t> members;
    const RecentChanges::Set some = changes.explain(difference);
    for (std::size_t age = 0; age < RecentChanges::kept; ++age) {
      if ((some >> age & 1) != 0) members.push_back(changes[age].member.value());
    }
    return members;
  }
  RecentChanges changes;
  std::uint32_t digest = 0;
  TimePoint now{};
};

TEST_F(RecentChangesTest, ExplainsOneChangeTheLatestChangesOrAnyTwo) {
  using Members = std::vector<std::uint32_t>;
  EXPECT_EQ(explained(5), Members{});
  for (std::uint32_t i = 0; i < 5; ++i) change(i, 1u << (4 * i));
  EXPECT_EQ(explained(0x1), Members{0});
  EXPECT_EQ(explained(0x10000), Members{4});
  EXPECT_EQ(explained(0x11100), (Members{4, 3, 2}));
  EXPECT_EQ(explained(0x11111), (Members{4, 3, 2, 1, 0}));
  EXPECT_EQ(explained(0x1010), (Members{3, 1}));
  EXPECT_EQ(explained(0x10101), Members{});  // three that are not the latest
  EXPECT_EQ(explained(0x2), Members{});
}

TEST_F(RecentChangesTest, TheOldestAreForgotten) {
  for (std::uint32_t i = 0; i < 40; ++i) change(i, 1000 + i * i);
  EXPECT_EQ(changes.size(), RecentChanges::kept);
  EXPECT_TRUE(explained(1000 + 7 * 7).empty());
  EXPECT_EQ(explained(1000 + 8 * 8), std::vector<std::uint32_t>{8});
  EXPECT_EQ(changes.since(now - 2s, 8), RecentChanges::latest(3));
  EXPECT_EQ(changes.since(now - 20s, 8), RecentChanges::latest(8));
}

TEST_F(RecentChangesTest, FindsEachOfManyRandomChanges) {
  Rng rng{3};
  for (std::uint32_t i = 0; i < 32; ++i) change(i, static_cast<std::uint32_t>(rng.next()));
  for (std::size_t age = 0; age < RecentChanges::kept; ++age) {
    EXPECT_EQ(changes.explain(changes[age].moved), RecentChanges::Set{1} << age);
  }
}

}  // namespace
}  // namespace gossipod::swim::test
