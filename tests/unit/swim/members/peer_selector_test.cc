// PeerSelector: groups and orders. member_table_test.cc has the distribution of AtRandom.
#include "swim/members/peer_selector.h"

#include <gtest/gtest.h>

#include <set>

namespace gossipod::swim {
namespace {

class PeerSelectorTest : public testing::Test {
 protected:
  // Members 0 (this node), 1 and 5 are alive, 2 is suspect, 3 is dead, and 4 is forgotten.
  PeerSelectorTest() {
    using enum MemberState;
    for (const MemberState state : {alive, alive, suspect, dead, left, alive}) {
      table.add(table.identity_named(std::to_string(table.size())), {state, Incarnation{1}}, {});
    }
    table.remove(MemberIndex{4});
    context.self = MemberIndex{0};
  }
  std::string in_turn(std::size_t count, Peers group, std::size_t examined_max = SIZE_MAX) {
    std::string names;
    for (const MemberIndex member : peers.select(count, group, {}, InTurn{cursor, examined_max})) {
      names += table[member].identity->name();
    }
    return names;
  }

  Context context{Config{}, {.local = {}, .pool = std::make_shared<IdentityPool>(1)}};
  MemberTable table{*context.pool, context.rng};
  PeerSelector peers{context, table};
  std::uint32_t cursor = 0;
};

TEST_F(PeerSelectorTest, NoGroupContainsThisNodeOrAFreeSlot) {
  EXPECT_EQ(in_turn(9, Peers::alive), "15");
  EXPECT_EQ(in_turn(9, Peers::live), "125");
  EXPECT_EQ(in_turn(9, Peers::listed), "1235");
}

TEST_F(PeerSelectorTest, ATurnContinuesWhereTheLastOneEnded) {
  EXPECT_EQ(in_turn(2, Peers::live), "12");
  EXPECT_EQ(in_turn(0, Peers::live), "");
  EXPECT_EQ(in_turn(2, Peers::live), "51");
  EXPECT_EQ(in_turn(2, Peers::live, 3), "2");
}

TEST_F(PeerSelectorTest, AnyMemberOfTheLowestRankThatPassesTheFilterCanWin) {
  const auto rank = [](MemberIndex member) { return member.value() == 1 ? 9 : 4; };
  const auto filter = [](MemberIndex member) { return member.value() != 3; };
  std::set<std::uint32_t> winners;
  for (int i = 0; i < 50; ++i) {
    winners.insert(peers.select(1, Peers::listed, filter, Lowest{rank}).at(0).value());
  }
  EXPECT_EQ(winners, (std::set<std::uint32_t>{2, 5}));
}

}  // namespace
}  // namespace gossipod::swim
