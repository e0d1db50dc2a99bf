// A member's address changes, for example by DHCP. Packets to the old address are lost.
#include <gtest/gtest.h>

#include <cstddef>
#include <string>

#include "scenario/seeds.h"
#include "world.h"

namespace gossipod::sim {
namespace {

using test::for_each_seed;

using namespace std::chrono_literals;
using Kind = swim::Event::Kind;

constexpr std::size_t mover = 3;
const Endpoint new_address = *Endpoint::from_ip("10.77.0.9", 7946);

WorldOptions with(std::size_t members, std::uint32_t loss_per_thousand) {
  return {.members = members,
          .weather = {.loss_per_thousand = loss_per_thousand},
          .configure = [](std::size_t member, Config& config) {
            if (member != mover) return;
            config.advertise = config.bind;
            config.bind = *Endpoint::from_ip("0.0.0.0", config.bind.port);
          }};
}

bool all_see_it_at(World& world, const Endpoint& address) {
  for (std::size_t i = 0; i < world.size(); ++i) {
    const swim::Node& node = world.machine(i);
    const auto index = node.find(World::name_of(mover));
    if (!index) return false;
    const swim::MemberView view = node.member(*index);
    if (view.state != MemberState::alive || view.identity->endpoint() != address) return false;
  }
  return true;
}

void move(World& world) {
  world.start_all_joined();
  ASSERT_TRUE(world.until([&] { return world.settled(); }, 90s));
  ASSERT_TRUE(all_see_it_at(world, World::endpoint_of(mover)));
  world.forget_heard();
  for (std::size_t i = 0; i < world.size(); ++i) {
    world.loop().cut(World::endpoint_of(i), World::endpoint_of(mover));
  }
  world.run_for(1s);  // until it detects the change
  world.move(mover, new_address);
}

TEST(Moving, AllLearnTheNewAddressWithoutFalsePositives) {
  for_each_seed([](std::uint64_t seed) {
    World world{seed, with(12, 0)};
    move(world);
    EXPECT_TRUE(world.until([&] { return all_see_it_at(world, new_address); }, 5s));
    world.run_for(1min);
    EXPECT_TRUE(world.settled());
    EXPECT_EQ(world.count(Kind::dead), 0u);
    EXPECT_EQ(world.count(Kind::conflict), 0u);
    for (const Heard& heard : world.heard()) {
      if (heard.by == mover) {
        EXPECT_EQ(heard.kind, Kind::update) << heard.about;
      }
    }
  });
}

// Members that miss the leave message learn it by push-pull, or declare the name dead and reap it.
TEST(Moving, WorksUnderPacketLoss) {
  for_each_seed([](std::uint64_t seed) {
    World world{seed, with(12, 250)};
    move(world);
    EXPECT_TRUE(world.until([&] { return all_see_it_at(world, new_address); }, 3min));
  });
}

}  // namespace
}  // namespace gossipod::sim
