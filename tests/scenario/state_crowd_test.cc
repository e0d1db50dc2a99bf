// Replicated state when a thousand members start or write at once.
#include "scenario/state_fixture.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;
using StateCrowd = StateCluster;

TEST_F(StateCrowd, AThousandJoinersAndWritersCauseNoSuspicion) {
  constexpr std::size_t members = 1000;
  create({.members = members, .check_every = 1U << 20U});
  for (std::size_t member = 0; member < members; ++member) {
    world->start(member);
    set(member, "shard", std::to_string(member));
    if (member > 0) world->join(member, 0);
  }
  const auto all_hold_all = [&] {
    for (std::size_t member = 0; member < members; ++member) {
      if (world->gauges(member).state_maps < members) return false;
    }
    return true;
  };
  ASSERT_TRUE(world->until(all_hold_all, 30s));
  world->run_for(2s);
  for (std::size_t member = 0; member < members; ++member) set(member, "load", "1");
  world->run_for(1s);
  EXPECT_TRUE(has_converged());
  EXPECT_EQ(world->count(swim::Event::Kind::suspect), 0U);
}

}  // namespace
}  // namespace gossipod::sim
