// All members of all releases compute the same ring.
#include "swim/members/peer_selector.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

namespace gossipod::swim {
namespace {

// These values must not change, or releases would disagree on neighbours.
TEST(Ring, HashesMatchTheReferenceValues) {
  EXPECT_EQ(common_hash("a"), 8828608443940147641u);
  EXPECT_EQ(common_hash("web-1"), 16634272231046977407u);
  EXPECT_EQ(common_hash("web-2"), 6060670060971252902u);
  EXPECT_EQ(common_hash("\xc3\xa4"), 16437609793139661969u);
  EXPECT_EQ(common_hash(std::string(255, 'x')), 6219801888762554615u);
}

class RingTest : public testing::Test {
 protected:
  RingTest() {
    for (int i = 0; i < 40; ++i) {
      names.push_back("m" + std::to_string(i));
      table.add(context.pool->intern(
                    {.name = names.back(), .address = {}, .metadata = {}, .versions = {}}),
                {MemberState::alive, Incarnation{1}}, TimePoint{});
    }
    std::ranges::sort(names, {}, [](const std::string& name) { return common_hash(name); });
  }
  std::vector<std::string> neighbours(std::string_view of, std::size_t count) {
    context.self = *table.find(of);
    const auto& found = peers.select(count, Peers::live, {}, AlongRing{});
    std::vector<std::string> text;
    text.reserve(found.size());
    for (const MemberIndex member : found) text.emplace_back(table[member].identity->name());
    return text;
  }

  Context context{Config{}, {.local = {}, .pool = std::make_shared<IdentityPool>(1)}};
  MemberTable table{*context.pool, context.rng};
  PeerSelector peers{context, table};
  std::vector<std::string> names;  // in the order of the ring
};

TEST_F(RingTest, NeighboursAreTheNearestAndWrapAround) {
  using Names = std::vector<std::string>;
  EXPECT_EQ(neighbours(names[5], 2), (Names{names[6], names[7]}));
  EXPECT_EQ(neighbours(names[39], 2), (Names{names[0], names[1]}));
  EXPECT_EQ(neighbours(names[3], 100).size(), 39u);
}

TEST_F(RingTest, EachMemberIsTheNeighbourOfEquallyMany) {
  std::vector<std::string> held;
  for (const std::string& name : names) {
    for (const std::string& neighbour : neighbours(name, 2)) held.push_back(neighbour);
  }
  for (const std::string& name : names) EXPECT_EQ(std::ranges::count(held, name), 2);
}

}  // namespace
}  // namespace gossipod::swim
