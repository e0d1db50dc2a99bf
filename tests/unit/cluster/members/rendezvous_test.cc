#include <gossipod/rendezvous.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "unit/cluster/snapshot.h"

namespace gossipod {
namespace {

using test::snapshot;

std::vector<test::Person> people(std::size_t count) {
  std::vector<test::Person> all;
  all.reserve(count);
  for (std::size_t i = 0; i < count; ++i) all.push_back({"node-" + std::to_string(i)});
  return all;
}

// "adb": the first letters of their names.
std::string initials(const std::vector<const MemberEntry*>& members) {
  std::string letters;
  for (const MemberEntry* member : members) letters += member->name().front();
  return letters;
}

std::map<std::string, std::uint32_t> shares(const std::vector<const MemberEntry*>& owners) {
  std::map<std::string, std::uint32_t> count;
  for (const MemberEntry* owner : owners) ++count[std::string{owner->name()}];
  return count;
}

std::size_t moved(const std::vector<const MemberEntry*>& before,
                  const std::vector<const MemberEntry*>& after) {
  std::size_t count = 0;
  for (std::size_t i = 0; i < before.size(); ++i) count += before[i]->name() != after[i]->name();
  return count;
}

std::uint32_t weight_in_metadata(const MemberEntry& member) {
  return member.metadata().empty() ? 1 : static_cast<std::uint32_t>(member.metadata()[0] - '0');
}

// The values come from an independent implementation of the specification in the header.
TEST(Rendezvous, MatchesTheReferenceValues) {
  EXPECT_EQ(Rendezvous::score("anna", "customer 17"), 0xb69d'86ff'26bc'2871u);
  EXPECT_EQ(Rendezvous::score("bert", "customer 17"), 0x394e'43a5'7dda'd5b5u);
  EXPECT_EQ(Rendezvous::score("anna", "customer 17", 1), 0xee35'a023'2d33'53e9u);
  EXPECT_EQ(Rendezvous::score("", ""), 0xea1c'9ce2'e122'25ebu);
  EXPECT_EQ(Rendezvous::score("zo\xc3\xab", "\xc3\xbf"), 0x7057'315e'd8f9'f732u);

  const Rendezvous four{snapshot({{"dora"}, {"bert"}, {"carl"}, {"anna"}})};
  EXPECT_EQ(initials(four.owners("customer 17", 4)), "adcb");
  EXPECT_EQ(initials(four.partitions(32)), "dccabcccbcadcdddcadadabbccdaadbd");
  EXPECT_EQ(initials(four.partitions(32, 0)), "dccabcccbcadcdddcadadabbdbbaaabb");

  const Rendezvous weighed{snapshot({{"anna", "3"}, {"bert"}, {"carl", "0"}, {"dora"}}),
                           weight_in_metadata};
  EXPECT_EQ(initials(weighed.owners("customer 17", 4)), "adb");
  EXPECT_EQ(initials(weighed.partitions(32)), "daaabababaaaaadaaadadabadadaadbd");
}

TEST(Rendezvous, IgnoresMemberOrderAndGoneMembers) {
  const Rendezvous one{snapshot({{"anna"}, {"bert", "", MemberState::suspect}, {"carl"}})};
  const Rendezvous other{snapshot({{"dead", "", MemberState::dead},
                                   {"carl"},
                                   {"left", "", MemberState::left},
                                   {"bert"},
                                   {"anna"}})};
  EXPECT_EQ(initials(one.partitions(100)), initials(other.partitions(100)));
  for (int i = 0; i < 100; ++i) {
    const std::string key = std::to_string(i);
    EXPECT_EQ(one.owner(key)->name(), other.owner(key)->name());
    const auto all = one.owners(key, 9);
    ASSERT_EQ(all.size(), 3u);
    EXPECT_EQ(all.front(), one.owner(key));
    EXPECT_EQ(one.owners(key, 2), std::vector(all.begin(), all.begin() + 2));
  }
  EXPECT_TRUE(one.owners("a", 0).empty());
  EXPECT_TRUE(one.partitions(0).empty());
}

TEST(Rendezvous, HasNoOwnerWithoutMembers) {
  const Rendezvous nobody{Members{}};
  EXPECT_EQ(nobody.owner("a"), nullptr);
  EXPECT_TRUE(nobody.owners("a", 3).empty());
  EXPECT_EQ(nobody.partitions(2), (std::vector<const MemberEntry*>{nullptr, nullptr}));
  const Rendezvous unwilling{snapshot({{"anna"}}), [](const MemberEntry&) { return 0u; }};
  EXPECT_EQ(unwilling.owner("a"), nullptr);
}

TEST(Rendezvous, OutlivesTheSnapshotItWasMadeFrom) {
  Members members = snapshot({{"anna", "meta"}});
  Rendezvous first{members};
  members = {};
  const Rendezvous second = std::move(first);
  EXPECT_EQ(second.owner("a")->metadata(), "meta");
}

// Without a load bound, only keys of the joining or leaving member move.
TEST(Rendezvous, KeysMoveOnlyToTheNewcomer) {
  constexpr int keys = 20'000;
  auto persons = people(10);
  const Rendezvous ten{snapshot(persons)};
  persons.push_back({"newcomer"});
  const Rendezvous eleven{snapshot(persons)};
  int moves = 0;
  for (int i = 0; i < keys; ++i) {
    const std::string key = "key " + std::to_string(i);
    const auto now = eleven.owner(key)->name();
    if (now == ten.owner(key)->name()) continue;
    ++moves;
    EXPECT_EQ(now, "newcomer");
    EXPECT_EQ(eleven.owners(key, 2)[1]->name(), ten.owner(key)->name());  // now the replica
  }
  EXPECT_NEAR(moves, keys / 11.0, keys / 110.0);
}

TEST(Rendezvous, NoPartIsLargerThanItsBound) {
  for (const std::size_t members : {1u, 2u, 3u, 7u, 50u, 300u}) {
    for (const std::uint32_t slack : {0u, 10u, 25u, 100u}) {
      const Rendezvous work{snapshot(people(members))};
      const auto owners = work.partitions(256, slack);
      const double bound = 256.0 * (100 + slack) / 100 / static_cast<double>(members);
      for (const auto& [name, count] : shares(owners)) {
        EXPECT_LT(count, bound + 1) << name << " of " << members << ", slack " << slack;
      }
    }
  }
}

// At least 1/(n + 1) of the partitions must move. docs/sharing_work.md lists the actual multiple of
// that, averaged over 20 changes, from:
//   unit_cluster --gtest_filter='*FewPartitionsMove' --gtest_output=xml:moves.xml
TEST(Rendezvous, FewPartitionsMove) {
  constexpr std::size_t changes = 20;
  struct Row {
    std::size_t members;
    std::uint32_t partitions;
    std::uint32_t slack;
    double most;
  };
  for (const Row& row : {Row{3, 64, 0, 1.5}, Row{3, 64, 25, 1.2}, Row{10, 256, 0, 2.0},
                         Row{10, 256, 25, 1.2}, Row{10, 256, 50, 1.2}, Row{50, 1024, 0, 3.0},
                         Row{50, 1024, 25, 1.3}, Row{50, 1024, 50, 1.2}}) {
    std::size_t moves = 0;
    const auto persons = people(row.members + changes);
    for (std::size_t first = 0; first < changes; ++first) {
      const auto from = persons.begin() + static_cast<std::ptrdiff_t>(first);
      const auto to = from + static_cast<std::ptrdiff_t>(row.members);
      const Rendezvous few{snapshot({from, to})};
      const Rendezvous more{snapshot({from, to + 1})};
      moves += moved(few.partitions(row.partitions, row.slack),
                     more.partitions(row.partitions, row.slack));
    }
    const double needed =
        static_cast<double>(changes) * row.partitions / static_cast<double>(row.members + 1);
    const double ratio = static_cast<double>(moves) / needed;
    const std::string name =
        "members_" + std::to_string(row.members) + "_slack_" + std::to_string(row.slack);
    RecordProperty(name, std::to_string(ratio));
    EXPECT_LT(ratio, row.most) << name;
    EXPECT_GT(ratio, 0.8) << name;
  }
}

TEST(Rendezvous, WeightsAreShares) {
  const Rendezvous work{snapshot({{"one"}, {"two", "2"}, {"five", "5"}, {"none", "0"}}),
                        weight_in_metadata};
  std::map<std::string, int> keys;
  for (int i = 0; i < 8'000; ++i) ++keys[std::string{work.owner(std::to_string(i))->name()}];
  EXPECT_NEAR(keys["one"], 1'000, 100);
  EXPECT_NEAR(keys["two"], 2'000, 150);
  EXPECT_NEAR(keys["five"], 5'000, 200);
  EXPECT_EQ(keys.size(), 3u);
  const auto exact = shares(work.partitions(800, 0));
  EXPECT_EQ(exact,
            (std::map<std::string, std::uint32_t>{{"one", 100}, {"two", 200}, {"five", 500}}));
}

// The largest values of the parameter types.
TEST(Rendezvous, ClampsWeightAndSlack) {
  static_assert(Rendezvous::weight_max == 1'000);
  static_assert(Rendezvous::slack_max == 1'000);
  const Rendezvous heavy{snapshot({{"anna"}, {"bert"}}), [](const MemberEntry& member) {
                           return member.name() == "anna" ? UINT32_MAX : 1'000u;
                         }};
  const auto owners = heavy.partitions(1'000, UINT32_MAX);
  EXPECT_NEAR(shares(owners)["anna"], 500, 100);
}

}  // namespace
}  // namespace gossipod
