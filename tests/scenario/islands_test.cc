// Nodes start while their seed names resolve to no addresses, stale addresses or only some members.
// They must form one cluster soon after the DNS records are correct.
#include <gtest/gtest.h>

#include <vector>

#include "scenario/seeds.h"
#include "world.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;
using test::for_each_seed;

using Answer = std::vector<Endpoint>;

Answer members(std::initializer_list<std::size_t> list) {
  Answer answer;
  for (const std::size_t member : list) answer.push_back(World::endpoint_of(member));
  return answer;
}

TEST(Islands, TwoPairsMergeOnceSeedsResolveToAll) {
  for_each_seed([](std::uint64_t seed) {
    bool right = false;
    World world{seed, {.members = 4, .seeds = [&](std::size_t member) {
                         if (right) return members({0, 1, 2, 3});
                         return member < 2 ? members({0, 1}) : members({2, 3});
                       }}};
    for (std::size_t i = 0; i < 4; ++i) world.start(i);
    world.run_for(10s + (seed % 5) * 10s);
    ASSERT_TRUE(world.sees(0, 1) && world.sees(2, 3));
    ASSERT_FALSE(world.sees(0, 2));
    right = true;
    EXPECT_TRUE(world.until([&] { return world.settled(); }, 10s));
  });
}

TEST(Islands, AnswersAreEmptyThenStaleThenPartialThenCorrect) {
  for_each_seed([](std::uint64_t seed) {
    Answer now;
    World world{seed, {.members = 8, .seeds = [&](std::size_t) { return now; }}};
    for (std::size_t i = 0; i < 4; ++i) world.start(i);
    const Duration each = 5s + (seed % 4) * 20s;
    world.run_for(each);
    now = members({4, 5, 6, 7});
    world.run_for(each);
    now = members({0, 1, 6, 7});
    world.run_for(each);
    now = members({3, 2, 1, 0});
    EXPECT_TRUE(world.until([&] { return world.settled(); }, 10s));
  });
}

TEST(Islands, AllRestartTogetherAtNewAddresses) {
  for_each_seed([](std::uint64_t seed) {
    Answer now = members({0, 1, 2, 3});
    World world{seed, {.members = 8, .seeds = [&](std::size_t) { return now; }}};
    for (std::size_t i = 0; i < 4; ++i) world.start(i);
    ASSERT_TRUE(world.until([&] { return world.settled(); }, 10s));
    world.run_for(1h);
    for (std::size_t i = 0; i < 4; ++i) world.kill(i);
    for (std::size_t i = 4; i < 8; ++i) world.start(i);
    world.run_for(20s);  // the DNS records are still stale
    now = members({4, 5, 6, 7});
    EXPECT_TRUE(world.until([&] { return world.settled(); }, 10s));
  });
}

// The remaining member can learn the new addresses only from the seed names.
TEST(Islands, TheLastOldMemberFindsTheNewOnes) {
  for_each_seed([](std::uint64_t seed) {
    Answer now = members({0, 1, 2});
    World world{seed, {.members = 5, .seeds = [&](std::size_t member) {
                         return member < 3 ? now : members({3, 4});
                       }}};
    for (std::size_t i = 0; i < 3; ++i) world.start(i);
    ASSERT_TRUE(world.until([&] { return world.settled(); }, 10s));
    world.run_for(1h);
    for (const std::size_t i : {1u, 2u}) {
      world.leave(i);
      world.run_for(5s);
      world.kill(i);
    }
    for (const std::size_t i : {3u, 4u}) world.start(i);
    world.run_for(5min);
    ASSERT_FALSE(world.sees(0, 3));
    now = members({0, 3, 4});
    EXPECT_TRUE(world.until([&] { return world.settled(); }, 10s));
  });
}

// Seed names that resolve to current members cause only DNS lookups.
TEST(Islands, AConvergedClusterMakesNoExtraPushPulls) {
  World world{1, {.members = 4, .seeds = [](std::size_t) { return members({0, 1, 2, 3}); }}};
  for (std::size_t i = 0; i < 4; ++i) world.start(i);
  ASSERT_TRUE(world.until([&] { return world.settled(); }, 10s));
  const auto compared = [&] {
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < 4; ++i) sum += world.counter(i, Counter::push_pulls);
    return sum;
  };
  world.run_for(1min);
  const std::uint64_t before = compared();
  world.run_for(1h);
  // One every 30 s, of which nine in ten are skipped while all digests match.
  EXPECT_NEAR(static_cast<double>(compared() - before), 4 * 12, 4);
}

}  // namespace
}  // namespace gossipod::sim
