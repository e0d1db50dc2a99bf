// The results of join, leave, remove and set_metadata, in virtual time.
#include <gossipod/async.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "unit/cluster/village.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;
using test::Village;
using Kind = Event::Kind;

class OperationResults : public testing::Test {
 protected:
  [[nodiscard]] Gossipod start(std::string_view name, int last,
                               Duration reclaim = Duration{0}) const {
    ConfigBuilder builder;
    builder.with_name(name)
        .with_addr("10.0.0." + std::to_string(last))
        .with_network_type(NetworkType::lan);
    if (reclaim != Duration{0}) builder.with_dead_reclaim_time(reclaim);
    const auto config = builder.build();
    EXPECT_TRUE(config);
    Parts parts;
    parts.loop = village.loop;
    auto node = Gossipod::start(*config, std::move(parts));
    EXPECT_TRUE(node);
    return *std::move(node);
  }
  [[nodiscard]] TimePoint now() const { return village.loop->now(); }
  // Expects no failed push-pull for half an hour.
  void expect_no_reconnects(const std::vector<const Gossipod*>& nodes) {
    std::vector<std::uint64_t> before;
    before.reserve(nodes.size());
    for (const Gossipod* node : nodes) before.push_back(failed(*node));
    village.loop->run_for(30min);
    for (std::size_t i = 0; i < nodes.size(); ++i) EXPECT_EQ(failed(*nodes[i]), before[i]) << i;
  }
  static std::uint64_t failed(const Gossipod& node) {
    return node.stats()[Counter::push_pulls_failed];
  }
  static auto sees(std::string_view name, MemberState state) {
    return [name, state](const Members& members) {
      const MemberEntry* entry = members.find(name);
      return entry != nullptr && entry->state() == state;
    };
  }
  Village village;
};

TEST_F(OperationResults, JoinFailsIfTheNameIsTaken) {
  Gossipod a = start("a", 1);
  Gossipod first = start("x", 2);
  ASSERT_TRUE(first.join({"10.0.0.1"}, 5s));
  Gossipod second = start("x", 3);
  const TimePoint before = now();
  const auto joined = second.join({"10.0.0.1", "10.0.0.2"}, 10s);
  ASSERT_FALSE(joined);
  EXPECT_EQ(joined.error().code, Errc::name_taken);
  EXPECT_EQ(to_string(joined.error()), "x: the member at 10.0.0.2:7946 has that name");
  EXPECT_LT(now() - before, 3s);
  EXPECT_EQ(second.members().size(), 1u);
  EXPECT_EQ(to_string(a.members().find("x")->endpoint()), "10.0.0.2:7946");

  ASSERT_TRUE(first.leave(5s));
  EXPECT_TRUE(second.wait_until([](const Members& all) { return all.size() == 2; }, 10s));
}

TEST_F(OperationResults, JoinFailsAfterLeave) {
  const Gossipod a = start("a", 1);
  Gossipod b = start("b", 2);
  ASSERT_TRUE(b.join({"10.0.0.1"}, 5s));
  ASSERT_TRUE(b.leave(5s));
  EXPECT_EQ(b.join({"10.0.0.1"}, 5s).error().code, Errc::left);
}

TEST_F(OperationResults, JoiningOnlyItselfFails) {
  Gossipod a = start("a", 1);
  const auto alone = a.join({"10.0.0.1"}, 5s);
  ASSERT_FALSE(alone);
  EXPECT_EQ(to_string(alone.error()), "10.0.0.1: resolves only to this node");
  const Gossipod b = start("b", 2);
  const auto joined = a.join({"10.0.0.1", "10.0.0.2"}, 5s);
  ASSERT_TRUE(joined);
  EXPECT_EQ(joined->contacted(), 1u);
  EXPECT_TRUE(joined->seeds[0].error);
}

TEST_F(OperationResults, ReportsTheErrorOfEverySeed) {
  Gossipod a = start("a", 1);
  const auto joined = a.join({"10.0.0.7", "10.0.0.8:1", "10.0.0.7", "a..b"}, 5s);
  ASSERT_FALSE(joined);
  EXPECT_EQ(joined.error().code, Errc::no_seed_answered);
  EXPECT_EQ(to_string(joined.error()),
            "10.0.0.7: connection refused; 10.0.0.8:1: connection refused; "
            "a..b: an empty part in the host name");
}

TEST_F(OperationResults, AConnectionErrorHasThePeerInItsDetail) {
  Gossipod a = start("a", 1);
  const Gossipod b = start("b", 2);
  const Endpoint peer = b.local_endpoint();
  const auto joined = a.join({"10.0.0.7:1", to_string(peer)}, 5s);
  ASSERT_TRUE(joined);
  ASSERT_TRUE(joined->seeds[0].error);
  EXPECT_EQ(joined->seeds[0].error->field, "");
  EXPECT_EQ(joined->seeds[0].error->detail, "10.0.0.7:1: connection refused");

  village.loop->kill(peer);
  const auto sent = a.send_reliable("b", "hello", 5s);
  ASSERT_FALSE(sent);
  EXPECT_EQ(sent.error().field, "");
  EXPECT_EQ(sent.error().detail, to_string(peer) + ": connection refused");
}

TEST_F(OperationResults, OneSilentSeedDoesNotKeepTheOthersWaiting) {
  Gossipod a = start("a", 1);
  const Gossipod b = start("b", 2);
  const Gossipod silent = start("silent", 3);
  village.loop->cut_both_ways(a.local_endpoint(), silent.local_endpoint());
  const TimePoint before = now();
  const auto joined = a.join({"10.0.0.3", "10.0.0.2"}, 10s);
  EXPECT_LT(now() - before, 2s);
  ASSERT_TRUE(joined);
  EXPECT_EQ(joined->contacted(), 1u);
  ASSERT_TRUE(joined->seeds[0].error);
  EXPECT_EQ(joined->seeds[0].error->code, Errc::timed_out);
  // The silent seed is retried in the background.
  village.loop->heal_all();
  EXPECT_TRUE(a.wait_until(sees("silent", MemberState::alive), 10s));
}

TEST_F(OperationResults, SimultaneousLeavesCompleteQuickly) {
  for (const int count : {2, 3, 5}) {
    std::vector<Gossipod> nodes;
    for (int i = 0; i < count; ++i) {
      nodes.push_back(start("n" + std::to_string(i), i + 1));
      if (i > 0) {
        ASSERT_TRUE(nodes.back().join({"10.0.0.1"}, 5s));
      }
    }
    village.loop->run_for(1min);
    const TimePoint before = now();
    int left = 0;
    for (Gossipod& node : nodes) {
      Async::leave(node, {}, [&left](const Result<void>& result) { left += result ? 1 : 0; });
    }
    while (left < count && now() - before < 5s) {
      village.loop->turn(1s);
    }
    EXPECT_EQ(left, count);
    EXPECT_LT(now() - before, 500ms) << count;
  }
}

TEST_F(OperationResults, RemovingAReapedMemberStopsAllReconnects) {
  Gossipod a = start("a", 1);
  Gossipod b = start("b", 2);
  Gossipod c = start("c", 3);
  Gossipod gone = start("gone", 4);
  // Do not join through `gone`, because seeds are retried forever.
  for (Gossipod* node : {&b, &c, &gone}) ASSERT_TRUE(node->join({"10.0.0.1"}, 5s));
  village.loop->run_for(10s);
  village.loop->kill(gone.local_endpoint());
  village.loop->run_for(10min);
  ASSERT_EQ(a.members().find("gone"), nullptr);
  const std::uint64_t before = failed(b);
  village.loop->run_for(10min);
  ASSERT_GT(failed(b), before);  // reconnects are being attempted
  ASSERT_TRUE(a.remove("gone"));
  village.loop->run_for(10s);
  expect_no_reconnects({&a, &b, &c});
  EXPECT_EQ(a.remove("gone").error().code, Errc::unknown_member);
}

TEST_F(OperationResults, ACrashedMemberRejoinsAtANewAddressAfterTheReclaimTime) {
  Gossipod a = start("a", 1, 1s);
  Gossipod b = start("b", 2, 1s);
  Gossipod c = start("c", 3, 1s);
  Gossipod x = start("x", 4);
  for (Gossipod* node : {&b, &c, &x}) ASSERT_TRUE(node->join({"10.0.0.1"}, 5s));
  village.loop->run_for(10s);
  village.loop->kill(x.local_endpoint());
  ASSERT_TRUE(Village::await(a, Kind::dead, "x"));
  const TimePoint died = now();
  Gossipod back = start("x", 5);
  const auto joined = back.join({"10.0.0.1"}, 10s);
  ASSERT_TRUE(joined) << to_string(joined.error());
  for (Gossipod* node : {&a, &b, &c}) {
    EXPECT_TRUE(node->wait_until(sees("x", MemberState::alive), 10s));
    EXPECT_EQ(to_string(node->members().find("x")->endpoint()), "10.0.0.5:7946");
  }
  EXPECT_LT(now() - died, 3s);
}

TEST_F(OperationResults, ACrashedMemberRejoinsAtANewAddressByDefault) {
  Gossipod a = start("a", 1);
  Gossipod b = start("b", 2);
  Gossipod x = start("x", 3);
  for (Gossipod* node : {&b, &x}) ASSERT_TRUE(node->join({"10.0.0.1"}, 5s));
  village.loop->run_for(10s);
  village.loop->kill(x.local_endpoint());
  const TimePoint killed = now();
  Gossipod back = start("x", 4);
  const auto joined = back.join({"10.0.0.1"}, 10s);
  ASSERT_TRUE(joined) << to_string(joined.error());
  for (Gossipod* node : {&a, &b}) {
    EXPECT_TRUE(node->wait_until(sees("x", MemberState::alive), 10s));
    EXPECT_EQ(node->members().find("x")->endpoint(), back.local_endpoint());
  }
  EXPECT_LT(now() - killed, 4s);
}

TEST_F(OperationResults, AMemberThatSomePeersCannotReachKeepsItsName) {
  Gossipod a = start("a", 1);
  Gossipod b = start("b", 2);
  Gossipod x = start("x", 3);
  for (Gossipod* node : {&b, &x}) ASSERT_TRUE(node->join({"10.0.0.1"}, 5s));
  village.loop->run_for(10s);
  village.loop->cut_both_ways(b.local_endpoint(), x.local_endpoint());
  village.loop->run_for(1min);
  Gossipod namesake = start("x", 4);
  EXPECT_EQ(namesake.join({"10.0.0.2"}, 10s).error().code, Errc::name_taken);
  village.loop->run_for(2min);
  for (Gossipod* node : {&a, &b}) {
    EXPECT_EQ(node->members().find("x")->endpoint(), x.local_endpoint());
  }
}

TEST_F(OperationResults, APartitionedMemberKeepsItsNameUnlessItWasReplaced) {
  Gossipod a = start("a", 1);
  Gossipod x = start("x", 2);
  Gossipod y = start("y", 3);
  for (Gossipod* node : {&x, &y}) ASSERT_TRUE(node->join({"10.0.0.1"}, 5s));
  village.loop->run_for(10s);
  for (Gossipod* node : {&x, &y}) village.loop->set_group(node->local_endpoint(), 1);
  for (const char* name : {"x", "y"})
    ASSERT_TRUE(a.wait_until(sees(name, MemberState::dead), 1min));
  Gossipod replacement = start("y", 4);
  ASSERT_TRUE(replacement.join({"10.0.0.1"}, 5s));
  village.loop->heal_all();
  village.loop->run_for(2min);
  const Members members = a.members();
  EXPECT_TRUE(sees("x", MemberState::alive)(members) && sees("y", MemberState::alive)(members));
  EXPECT_EQ(members.find("x")->endpoint(), x.local_endpoint());
  EXPECT_EQ(members.find("y")->endpoint(), replacement.local_endpoint());
}

// A virtual network has no hosts, so its loopback addresses are like any other.
TEST_F(OperationResults, AVirtualNodeJoinsFromALoopbackAddress) {
  const Gossipod a = start("a", 1);
  Parts parts;
  parts.loop = village.loop;
  auto b = Gossipod::start(*ConfigBuilder{}.with_name("b").build(), parts);
  ASSERT_TRUE(b);
  EXPECT_TRUE(b->join({"10.0.0.1"}, 5s));
}

// blue-2 crashes, and its address goes to a member of green.
TEST_F(OperationResults, DoesNotMergeWithAClusterThatReusesAnAddress) {
  Gossipod blue = start("blue-1", 1);
  std::optional<Gossipod> lost = start("blue-2", 2);
  ASSERT_TRUE(lost->join({"10.0.0.1"}, 5s));
  village.loop->run_for(10s);
  lost.reset();
  ASSERT_TRUE(Village::await(blue, Kind::dead, "blue-2"));
  const Gossipod green = start("green-1", 2);
  Gossipod other = start("green-2", 3);
  ASSERT_TRUE(other.join({"10.0.0.2"}, 5s));
  village.loop->run_for(1h);
  EXPECT_EQ(blue.members().size(), 1u);
  EXPECT_EQ(green.members().size(), 2u);
}

}  // namespace
}  // namespace gossipod
