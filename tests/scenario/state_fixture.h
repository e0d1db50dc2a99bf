// A simulated cluster with replicated state, in which every read is checked against its owner's
// history.
#pragma once

#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <string>

#include "base/rng.h"
#include "state_checker.h"
#include "world.h"

namespace gossipod::sim {

class StateCluster : public testing::Test {
 protected:
  // State is on, unless `options.configure` turns it off.
  void create(WorldOptions options, std::uint64_t seed = 1) {
    options.configure = [more = options.configure](std::size_t member, Config& config) {
      config.state = true;
      if (more) more(member, config);
    };
    TearDown();
    world.reset();
    checker = {};
    world = std::make_unique<World>(seed, checker.watch(std::move(options)));
  }
  void start(const WorldOptions& options, std::uint64_t seed = 1) {
    create(options, seed);
    world->start_all_joined();
    ASSERT_TRUE(world->until([&] { return world->settled(); }, std::chrono::minutes{2}));
    world->run_for(std::chrono::seconds{10});
  }
  void TearDown() override {
    EXPECT_EQ(checker.wrong_read(), std::nullopt);
    EXPECT_EQ(checker.regression(), std::nullopt);
  }

  // Incompressible.
  std::string noise(std::size_t size) {
    std::string value(size, '\0');
    for (char& byte : value) byte = static_cast<char>(rng.next());
    return value;
  }
  void write(std::size_t owner, const StateBatch& batch) {
    const Result<Stamp> stamp = checker.write(*world, owner, batch);
    ASSERT_TRUE(stamp) << to_string(stamp.error());
  }
  void set(std::size_t owner, std::string_view key, std::string_view value) {
    write(owner, StateBatch{}.set(key, value));
  }
  void fill(std::size_t owner, std::size_t keys, std::size_t value_bytes = 100) {
    StateBatch batch;
    for (std::size_t i = 0; i < keys; ++i)
      batch.set("key/" + std::to_string(i), noise(value_bytes));
    write(owner, batch);
  }

  std::optional<State> read(std::size_t reader, std::size_t owner) {
    return world->machine(reader).state(World::name_of(owner));
  }
  std::optional<std::string> get(std::size_t reader, std::size_t owner, std::string_view key) {
    return read(reader, owner).value_or(State{}).get(key);
  }
  // Every running member below `readers` has the owner's newest map.
  [[nodiscard]] bool has_spread(std::size_t owner, std::size_t readers = SIZE_MAX) const {
    for (std::size_t reader = 0; reader < std::min(readers, world->size()); ++reader) {
      if (world->runs(reader) && !checker.is_current(reader, owner)) return false;
    }
    return true;
  }
  [[nodiscard]] bool has_converged() const {
    for (std::size_t owner = 0; owner < world->size(); ++owner) {
      if (world->runs(owner) && !has_spread(owner)) return false;
    }
    return true;
  }
  [[nodiscard]] bool spreads_within(std::size_t owner, Duration longest) {
    const TimePoint end = world->now() + longest;
    do {
      world->run_for(longest / 50);
      if (has_spread(owner)) return true;
    } while (world->now() < end);
    return false;
  }
  [[nodiscard]] bool converges_within(Duration longest) {
    world->run_for(std::chrono::milliseconds{1});
    return world->until([&] { return has_converged(); }, longest);
  }

  [[nodiscard]] std::uint64_t total(Counter counter) const {
    std::uint64_t sum = 0;
    for (std::size_t member = 0; member < world->size(); ++member) {
      if (world->runs(member)) sum += world->counter(member, counter);
    }
    return sum;
  }
  [[nodiscard]] std::uint64_t bytes_sent() const {
    return total(Counter::packets_sent_bytes) + total(Counter::streams_sent_bytes);
  }

  Rng rng{7};
  StateChecker checker;
  std::unique_ptr<World> world;
};

}  // namespace gossipod::sim
