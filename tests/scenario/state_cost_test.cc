// The latency and the traffic of replicated state, in virtual time.
#include <gossipod/limits.h>

#include "scenario/state_fixture.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;

class StateCost : public StateCluster {
 protected:
  void start_filled(std::size_t members, std::size_t keys) {
    start({.members = members, .check_every = 256});
    for (std::size_t owner = 0; owner < members; ++owner) fill(owner, keys);
    ASSERT_TRUE(converges_within(1min));
    world->run_for(10s);
  }
  // Returns the bytes that are sent for each change and reader.
  std::uint64_t write_once_a_second(std::size_t keys, std::size_t seconds) {
    const std::size_t members = world->size();
    const std::uint64_t before = bytes_sent();
    for (std::size_t i = 0; i < members * seconds; ++i) {
      set(i % members, "key/" + std::to_string(rng.next() % keys), noise(100));
      world->run_for(Duration{1s} / static_cast<Duration::rep>(members));
    }
    return (bytes_sent() - before) / (members * seconds * (members - 1));
  }
};

TEST_F(StateCost, AnIdleNodeOnlyProbesAtAnySize) {
  for (const std::size_t members : {10U, 200U}) {
    start_filled(members, 20);
    const std::uint64_t bytes = total(Counter::packets_sent_bytes);
    const std::uint64_t pulls = total(Counter::state_pulls);
    world->run_for(20s);
    EXPECT_LE(total(Counter::packets_sent_bytes) - bytes, members * 20 * 90) << members;
    EXPECT_EQ(total(Counter::state_pulls), pulls);
  }
}

TEST_F(StateCost, AChangeTakesOneHopAndTwoPacketsForEachReader) {
  start_filled(50, 100);
  const std::uint64_t updates = total(Counter::state_updates_sent);
  const std::uint64_t repeated = total(Counter::state_updates_retransmitted);
  const std::uint64_t pulls = total(Counter::state_pulls);
  set(7, "key/3", "new");
  EXPECT_TRUE(spreads_within(7, 2ms));
  world->run_for(5s);
  EXPECT_EQ(total(Counter::state_updates_sent) - updates, 49U);
  EXPECT_EQ(total(Counter::state_updates_retransmitted), repeated);
  EXPECT_EQ(total(Counter::state_pulls), pulls);
}

TEST_F(StateCost, LostUpdatesAreRetransmittedBeforeAntiEntropy) {
  start_filled(50, 10);
  world->set_weather({.loss_per_thousand = 50});
  for (std::size_t owner = 0; owner < 20; ++owner) {
    set(owner, "key/3", "new");
    EXPECT_TRUE(spreads_within(owner, 200ms));
  }
}

TEST_F(StateCost, AChangeLargerThanAPacketIsPulled) {
  start_filled(20, 1000);
  const std::uint64_t bytes = bytes_sent();
  set(3, "blob", noise(10'000));
  EXPECT_TRUE(spreads_within(3, 10ms));
  EXPECT_LT(bytes_sent() - bytes, 19U * 10'500) << "the rest of the map is not sent";
}

TEST_F(StateCost, ReadersDoNotAllConnectAtOnce) {
  start({.members = 150, .check_every = 256});
  set(3, "blob", noise(10'000));
  std::uint64_t most = 0;
  for (int step = 0; step < 250; ++step) {
    world->run_for(100us);
    most = std::max(most, world->gauges(3).streams_open);
  }
  EXPECT_TRUE(has_spread(3));
  EXPECT_LT(most, 40U);
}

TEST_F(StateCost, TrafficFollowsTheChangesAndNotTheSizeOfTheMaps) {
  start_filled(30, 100);
  const std::uint64_t usual = write_once_a_second(100, 10);
  start_filled(30, 1000);
  const std::uint64_t tenfold = write_once_a_second(1000, 10);
  EXPECT_LT(usual, 220U);
  EXPECT_LT(tenfold, usual * 11 / 10);
  EXPECT_TRUE(converges_within(10ms));
}

TEST_F(StateCost, FrequentWritesAreCombined) {
  start_filled(50, 10);
  const std::uint64_t updates = total(Counter::state_updates_sent);
  for (int i = 0; i < 5000; ++i) {
    set(0, "load", std::to_string(i));
    world->run_for(1ms);
  }
  EXPECT_TRUE(spreads_within(0, 50ms));
  EXPECT_LE(total(Counter::state_updates_sent) - updates,
            limits::state_updates_per_second_max * 6 + 200);
}

// The reader runs for an instant every 130 ms, so its acks are late like those from behind a queue.
TEST_F(StateCost, OwnersBackOffFromASlowReaderOnly) {
  start_filled(10, 10);
  const auto write_for = [&](int steps) {
    for (int step = 0; step < steps; ++step) {
      if (step % 13 == 0) world->stall(9, 129ms);
      for (std::size_t owner = 0; owner < 9; ++owner) set(owner, "load", noise(8));
      world->run_for(10ms);
      ASSERT_TRUE(has_spread(0, 9));
    }
  };
  write_for(200);
  const std::uint64_t received = world->counter(9, Counter::packets_received);
  const std::uint64_t pulls = world->counter(9, Counter::state_pulls);
  write_for(1000);
  // The others get 9,000 updates in this time.
  EXPECT_LT(world->counter(9, Counter::packets_received) - received, 900U);
  EXPECT_LT(world->counter(9, Counter::state_pulls) - pulls, 10U) << "less than one per probe";
  EXPECT_TRUE(converges_within(3s));
  world->run_for(1min);
  for (int i = 0; i < 3; ++i) {
    set(0, "load", noise(8));
    EXPECT_TRUE(spreads_within(0, 10ms));
  }
}

TEST_F(StateCost, AJoinerGetsEachMapAboutOnce) {
  constexpr std::size_t members = 50;
  create({.members = members + 1});
  for (std::size_t member = 0; member < members; ++member) {
    world->start(member);
    fill(member, 1000);
    if (member > 0) world->join(member, 0);
  }
  ASSERT_TRUE(converges_within(1min));
  world->run_for(10s);
  world->start(members);
  world->join(members, 0);
  EXPECT_TRUE(converges_within(500ms));
  const std::uint64_t payload = world->gauges(members).state_bytes;
  EXPECT_GT(payload, 5 * limits::state_response_bytes_max);
  EXPECT_LT(world->counter(members, Counter::streams_received_bytes), payload * 11 / 10);
}

TEST_F(StateCost, WritersDoNotSlowDownFailureDetection) {
  start_filled(30, 1000);
  write_once_a_second(1000, 2);
  world->kill(29);
  const TimePoint killed = world->now();
  for (std::size_t i = 0; !world->gone_everywhere(29); ++i) {
    ASSERT_LT(world->now() - killed, 400ms);
    set(i % 29, "key/0", noise(2000));
    world->run_for(1ms);
  }
  EXPECT_EQ(world->false_positives(), 0U);
  EXPECT_FALSE(read(0, 29));
}

TEST_F(StateCost, DifferentMemberListsDoNotCauseAPullStorm) {
  start({.members = 6, .configure = [](std::size_t member, Config& config) {
           if (member == 5) config.state_bytes = 1;
         }});
  fill(0, 10);
  world->run_for(1min);
  const std::uint64_t pulls = total(Counter::state_pulls);
  world->run_for(2min);
  EXPECT_EQ(total(Counter::state_pulls), pulls) << "a refused map still counts in the digest";

  // Member 2 never admits member 3.
  create({.members = 4, .configure = [](std::size_t member, Config& config) {
            if (member == 2) config.members_max = 3;
          }});
  world->start_all_joined();
  world->run_for(2min);
  ASSERT_EQ(world->sees(2, 3), std::nullopt);
  const std::uint64_t before = world->counter(2, Counter::state_pulls);
  world->run_for(5min);
  EXPECT_LE(world->counter(2, Counter::state_pulls) - before, 11U);
}

TEST_F(StateCost, ANodeWithoutTheFeatureIsGreetedOnce) {
  start({.members = 5,
         .configure = [](std::size_t member, Config& config) { config.state = member < 4; }});
  const std::uint64_t updates = total(Counter::state_updates_sent);
  const std::uint64_t accepted = world->counter(4, Counter::streams_accepted);
  set(0, "key", "value");
  world->run_for(5s);
  EXPECT_EQ(total(Counter::state_updates_sent) - updates, 3U);
  EXPECT_EQ(world->counter(4, Counter::streams_accepted), accepted);
  EXPECT_EQ(world->counter(4, Counter::drop_unexpected), 0U);
  EXPECT_FALSE(read(0, 4));
  EXPECT_FALSE(read(4, 0));
}

}  // namespace
}  // namespace gossipod::sim
