// A fixture with a converged cluster in virtual time, whose earlier events are forgotten.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <memory>

#include "world.h"

namespace gossipod::sim {

class SettledCluster : public testing::Test {
 protected:
  using Kind = swim::Event::Kind;

  // The first `proxied` members are behind a proxy that passes refusals on.
  void start(const WorldOptions& options, std::uint64_t seed = 1, std::size_t proxied = 0) {
    world.reset();
    world = std::make_unique<World>(seed, options);
    for (std::size_t member = 0; member < proxied; ++member) {
      world->loop().set_proxy(World::endpoint_of(member), VirtualProxy::refuse);
    }
    world->start_all_joined();
    ASSERT_TRUE(settles_within(std::chrono::minutes{2}));
    world->run_for(std::chrono::seconds{15} + seed * std::chrono::milliseconds{110});
    world->forget_heard();
  }
  // Every member is behind a proxy and NAT, as with published container ports.
  void start_behind_nat(std::size_t members, std::uint64_t seed) {
    start({.members = members}, seed, members);
    for (std::size_t member = 0; member < members; ++member) world->put_behind_nat(member);
  }
  // Returns true if the member's leave completes in that time. Its process keeps running.
  [[nodiscard]] bool leaves_within(std::size_t member, Duration time) {
    const swim::OperationId leave = world->leave(member);
    return world->until([&] { return world->outcome(leave).has_value(); }, time);
  }
  bool settles_within(Duration time) {
    return world->until([&] { return world->settled(); }, time);
  }
  // Applies a fault of VirtualLoop to each ordered pair of members.
  void between_all(void (VirtualLoop::*fault)(const Endpoint&, const Endpoint&)) {
    for (std::size_t from = 0; from < world->size(); ++from) {
      for (std::size_t to = 0; to < world->size(); ++to) {
        (world->loop().*fault)(World::endpoint_of(from), World::endpoint_of(to));
      }
    }
  }
  Duration time_until_gone(std::size_t member) {
    const TimePoint start = world->now();
    EXPECT_TRUE(
        world->until([&] { return world->gone_everywhere(member); }, std::chrono::minutes{1}));
    return world->now() - start;
  }
  [[nodiscard]] std::ptrdiff_t events(std::size_t by, Kind kind, std::size_t about) const {
    return std::ranges::count_if(world->heard(), [&](const Heard& heard) {
      return heard.by == by && heard.kind == kind && heard.about == World::name_of(about);
    });
  }

  std::unique_ptr<World> world;
};

}  // namespace gossipod::sim
