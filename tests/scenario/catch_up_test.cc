// A member catches up with a backlog over a slow path, in virtual time.
#include <gtest/gtest.h>

#include <array>

#include "delivery.h"
#include "wire/codec.h"

namespace gossipod::sim {
namespace {

class CatchUp : public Delivery {
 protected:
  // Member 2 misses the messages that member 1 gets, and comes back with that latency.
  void fall_behind(int count, std::size_t size, Duration latency) {
    ASSERT_TRUE(send(0));  // once it has acknowledged this, nothing is gossiped for it
    world->run_for(1s);
    build_backlog(count, size);
    world->set_weather({.latency_min = latency, .latency_max = latency});
  }
};

TEST_F(CatchUp, APeersOfferDoesNotCauseRetransmissionsOfFramesInFlight) {
  start({.members = 3});
  fall_behind(5'000, 1'000, 50ms);
  world->run_for(20s);
  expect_exactly_once();
  EXPECT_LE(world->counter(0, Counter::broadcasts_retransmitted), 100U);
}

TEST_F(CatchUp, TheProgressOfOneSourceDoesNotHideTheLongFramesOfTheOther) {
  for (const std::uint32_t packet_bytes : {9'000U, 1'400U}) {
    start_with_packets_of(packet_bytes, 3);
    fall_behind(8'000, 300, 100ms);
    world->limit_datagrams(2, 512);
    world->run_for(8s);
    const auto sent = [&](std::size_t member) {
      return world->counter(member, Counter::packets_sent_bytes);
    };
    const std::array before{sent(0), sent(1)};
    world->run_for(10s);
    // A window of 512-byte frames per round trip is 1.2 MB in that time.
    for (const std::size_t member : {0U, 1U}) {
      EXPECT_LE(sent(member) - before[member], 1'500'000U) << "member " << member;
    }
    world->run_for(30s);
    expect_exactly_once();
  }
}

TEST_F(CatchUp, ItReachesAFullWindowPerRoundTrip) {
  struct Case {
    std::size_t datagram_bytes;
    std::size_t messages_per_frame;
  };
  for (const Case one : {Case{1'400, 3}, Case{1'280, 2}, Case{512, 1}}) {
    for (const Duration latency : {50ms, 100ms, 150ms}) {
      SCOPED_TRACE(std::to_string(one.datagram_bytes) + " " + std::to_string(latency / 1ms));
      start({.members = 2});
      world->limit_datagrams(1, one.datagram_bytes);
      world->set_weather({.latency_min = latency, .latency_max = latency});
      for (int i = 0; i < 15'000; ++i) ASSERT_TRUE(send(0, 410));
      world->run_for(80 * latency);  // the search for the size
      const std::size_t before = lacking(1);
      world->run_for(80 * latency);
      EXPECT_GE(before - lacking(1), one.messages_per_frame * 40 * 48 * 85 / 100);
    }
  }
}

TEST_F(CatchUp, AnOutageOfEitherSideDoesNotEndIt) {
  for (const std::size_t paused : {0U, 2U}) {
    SCOPED_TRACE(paused);
    start_with_packets_of(512, 3);
    fall_behind(16'000, 300, 100ms);
    world->stall(2, 10s);  // member 1 frees its copies, and can only report them as lost
    world->run_for(45s);
    ASSERT_GT(lacking(2), 0U);
    world->stall(paused, 28s);
    world->run_for(90s);
    expect_exactly_once();
  }
}

TEST_F(CatchUp, ARestartedMemberDoesNotWaitBehindTheBacklogOfItsPredecessor) {
  start_with_packets_of(512, 2);
  world->set_weather({.latency_min = 45ms, .latency_max = 45ms});
  for (int i = 0; i < 16'000; ++i) ASSERT_TRUE(send(0, 300));
  world->run_for(1s);
  world->restart(1);
  world->forget_received();
  for (int i = 0; i < 5; ++i) ASSERT_TRUE(send(0));
  world->join(1, 0);
  world->run_for(5s);
  EXPECT_EQ(world->received().size(), 5U);
  world->run_for(2min);
  EXPECT_EQ(lacking(1), 16'000U);
  EXPECT_TRUE(world->missed().empty());
}

TEST_F(CatchUp, AFalseDeathDoesNotEndIt) {
  start_with_packets_of(512, 3);
  fall_behind(16'000, 300, 100ms);
  world->run_for(42s);  // longer than messages are kept for a silent member
  ASSERT_GT(lacking(2), 0U);
  std::vector<std::uint8_t> datagram(100);
  wire::Writer out{datagram};
  const std::string accused = World::name_of(2);
  const std::string accuser = World::name_of(1);
  wire::encode(out, wire::Dead{world->incarnation(2), accused, accuser});
  world->say(1, 0, Bytes{datagram}.first(out.size()));
  ASSERT_TRUE(world->until([&] { return world->sees(0, 2) == MemberState::dead; }, 1s));
  world->run_for(1min);
  expect_exactly_once();
}

}  // namespace
}  // namespace gossipod::sim
