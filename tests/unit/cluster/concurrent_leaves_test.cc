// Members that leave together, and stop as soon as their leaves complete.
#include <gossipod/async.h>
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace gossipod {
namespace {

using namespace std::chrono_literals;

int leaves_seen_by_the_last_member(int leavers, std::uint64_t seed) {
  const auto network = std::make_shared<VirtualLoop>(VirtualOptions{.seed = seed});
  Components components;
  components.loop = network;
  std::vector<Endpoint> finished;
  std::deque<Gossipod> nodes;
  for (int index = 0; index <= leavers; ++index) {
    const std::string ip = "10.0.0." + std::to_string(index + 1);
    nodes.push_back(
        *Gossipod::start(*ConfigBuilder{}.with_name(ip).with_addr(ip).build(), components));
    EXPECT_TRUE(nodes.back().join("10.0.0.1+self", 5s));
  }
  network->run_for(3s);
  for (Gossipod& node : nodes) {
    if (&node == &nodes.front()) continue;
    Async::leave(node, {}, [&finished, at = node.local_endpoint()](const Result<void>& left) {
      EXPECT_TRUE(left);
      finished.push_back(at);
    });
  }
  for (const TimePoint end = network->now() + 3s; network->now() < end;) {
    network->run_for(1ms);
    for (const Endpoint& member : std::exchange(finished, {})) network->kill(member);
  }
  int left = 0;
  const Members members = nodes.front().members();
  for (const MemberEntry& member : members.everyone()) {
    if (member.state() == MemberState::left) ++left;
  }
  return left;
}

TEST(ConcurrentLeaves, AllReachTheOnlyMemberThatStays) {
  for (const int leavers : {5, 8, 24}) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      EXPECT_EQ(leaves_seen_by_the_last_member(leavers, seed), leavers) << seed;
    }
  }
  EXPECT_EQ(leaves_seen_by_the_last_member(100, 1), 100);
}

}  // namespace
}  // namespace gossipod
