// Receivers pass on the backlog of a sender that has crashed, in virtual time.
#include <gtest/gtest.h>

#include "delivery.h"

namespace gossipod::sim {
namespace {

// Member 1 has `count` messages that member 2 lacks when their sender is killed.
class OrphanedBacklog : public Delivery {
 protected:
  void orphan(int count, std::size_t size) {
    build_backlog(count, size);
    world->kill(0);
    world->set_weather({.latency_min = 50ms, .latency_max = 50ms});
  }
};

TEST_F(OrphanedBacklog, AFullOneIsPassedOnInTimeOverLongRoundTrips) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           if (member == 1) config.broadcast_bandwidth = 4096;
         }});
  orphan(10'000, 700);
  world->run_for(30s);
  expect_exactly_once();
}

TEST_F(OrphanedBacklog, ItIsPassedOnInTimeUnderLossAlsoOverANarrowPath) {
  struct Case {
    int count;
    std::size_t datagram_bytes;
    Duration backlog;  // at 48 packets per round trip
  };
  for (const Case one : {Case{7'500, 65'536, 0s}, Case{4'000, 512, 12s}}) {
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
      start({.members = 3}, seed);
      orphan(one.count, 1'000);
      world->limit_datagrams(2, one.datagram_bytes);
      world->set_weather({.latency_min = 25ms, .latency_max = 25ms, .loss_per_thousand = 250});
      world->run_for(30s + one.backlog);
      expect_exactly_once();
    }
  }
}

TEST_F(OrphanedBacklog, MessagesOfManyFragmentsArePassedOnOverANarrowPath) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const int size = seed % 2 == 0 ? 60'000 : 9'000;
    start_with_packets_of(65'000, 3, seed);
    orphan(3'600'000 / size, static_cast<std::size_t>(size));
    world->limit_datagrams(2, 512);
    const std::uint32_t loss = seed <= 2 ? 0 : 300;
    world->set_weather({.latency_min = 25ms, .latency_max = 25ms, .loss_per_thousand = loss});
    world->run_for(30s + 9s);
    expect_exactly_once();
  }
}

TEST_F(OrphanedBacklog, ItIsKeptForAMemberThatAnswersButGetsNoData) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    start({.members = 3}, seed);
    world->limit_datagrams(2, 300);
    for (int i = 0; i < 300; ++i) ASSERT_TRUE(send(0, 1'000));
    world->run_for(15s);
    world->kill(0);
    world->limit_datagrams(2, 65'536);
    world->run_for(30s);
    expect_exactly_once();
  }
}

// Member 1 has discarded the older messages, because the sender had not reached member 2 for 5 s.
TEST_F(OrphanedBacklog, ItDoesNotWaitBehindMessagesThatNobodyHas) {
  start({.members = 3});
  world->limit_datagrams(2, 100);
  // More gaps than an ack can list, and more messages than may be in flight.
  for (int i = 0; i < 40; ++i, world->run_for(20ms)) ASSERT_TRUE(send(0, i % 2 == 0 ? 200 : 8));
  for (int i = 0; i < 17'000; ++i) ASSERT_TRUE(send(0));
  world->run_for(8s);
  for (int i = 0; i < 5'000; ++i) ASSERT_TRUE(send(0));
  world->run_for(300ms);
  world->kill(0);
  world->limit_datagrams(2, 65'536);
  world->run_for(5s);
  EXPECT_GE(lacking(2), 17'000U);
  EXPECT_LE(lacking(2), 17'040U);
  world->run_for(1min);
  EXPECT_EQ(reported_by(2), lacking(2));
}

TEST_F(OrphanedBacklog, ItIsKeptWhileAMemberCatchesUpOverANarrowPath) {
  start({.members = 3});
  orphan(10'000, 700);
  world->limit_datagrams(2, 512);
  world->run_for(1min);
  expect_exactly_once();
}

}  // namespace
}  // namespace gossipod::sim
