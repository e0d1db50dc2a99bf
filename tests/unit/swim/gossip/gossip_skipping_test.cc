// Gossip skips members that already have an update, and completes when all members have it.
#include <gtest/gtest.h>

#include <map>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

using Packets = std::vector<std::unique_ptr<Sent>>;

Config gossiping(Duration interval = 200ms) {
  Config config = default_config();
  config.gossip_interval = interval;
  return config;
}

// How often each member was sent something about `name`.
std::map<Endpoint, int> sends_about(const Packets& packets, std::string_view name) {
  std::map<Endpoint, int> times;
  for (const auto& packet : packets) {
    for (const wire::Message& message : packet->messages) {
      const auto* alive = std::get_if<wire::Alive>(&message);
      if (alive != nullptr && alive->node == name) ++times[packet->to];
    }
  }
  return times;
}

wire::Alive alive(std::string_view name, const Endpoint& endpoint, std::uint32_t incarnation) {
  return {.incarnation = Incarnation{incarnation},
          .node = name,
          .address = endpoint.address(),
          .port = endpoint.port,
          .metadata = {},
          .versions = versions};
}

TEST(GossipSkipping, SendsOncePerMemberAndSkipsSenders) {
  MachineBench bench{gossiping()};
  for (std::uint8_t i = 2; i < 6; ++i) bench.hear_alive("m" + std::to_string(i), i, 1);
  bench.live(20s);
  const Endpoint endpoint = endpoint_of(2);
  bench.hear(alive("m2", endpoint, 2), endpoint_of(3));
  bench.hear(alive("m2", endpoint, 2), endpoint_of(5));
  EXPECT_EQ(sends_about(bench.live(5s), "m2"),
            (std::map<Endpoint, int>{{endpoint_of(2), 1}, {endpoint_of(4), 1}}));
  EXPECT_EQ(bench.queued(), 0u);
}

// Members without digests cannot detect a missed update, so it gets the full number of
// transmissions.
TEST(GossipSkipping, RetransmitsFullyIfSomeMembersLackDigests) {
  MachineBench bench{gossiping()};
  for (std::uint8_t i = 2; i < 5; ++i) bench.hear_alive("m" + std::to_string(i), i, 1);
  bench.live(40s, false);
  bench.hear_alive("new", 9, 1);
  const auto sends = sends_about(bench.live(200ms, false), "new");
  EXPECT_GE(sends.size(), 3u);
  bench.live(5s, false);
  bench.node.broadcast(bench.now, 0, as_bytes("hello"));
  int times = 0;
  for (const auto& packet : bench.live(5s, false)) {
    times += packet->first<wire::User>() != nullptr ? 1 : 0;
  }
  EXPECT_EQ(times, 6);
}

// An operation that waits for gossip does not wait for members that already have the update.
struct Case {
  const char* name;
  Duration interval;
  bool delegate;
  bool compares;
  int broadcasts;  // queued before
};
class GossipSkippingEnds : public testing::TestWithParam<Case> {};

TEST_P(GossipSkippingEnds, AndCompletesTheOperation) {
  Delegate delegate;
  MachineBench bench{gossiping(GetParam().interval), GetParam().delegate ? &delegate : nullptr};
  bench.hear_alive("b", 2, 1);
  const auto live = [&](Duration span) {
    for (TimePoint end = bench.now + span; bench.now < end;) {
      bench.live(500ms, GetParam().compares);
      bench.provoke();
    }
  };
  live(20s);
  bench.story();
  for (int i = 0; i < GetParam().broadcasts; ++i) {
    bench.node.broadcast(bench.now, 0, as_bytes("message " + std::to_string(i)));
  }
  bench.node.set_metadata(bench.now, 1, "new");
  live(10s);
  EXPECT_EQ(bench.story(), "update a, done");
  EXPECT_EQ(bench.queued(), 0u);
  bench.node.leave(bench.now, 2);
  live(10s);
  EXPECT_EQ(bench.story(), "leave a, done");
}

INSTANTIATE_TEST_SUITE_P(
    Cases, GossipSkippingEnds,
    testing::Values(Case{"AmongTwo", 200ms, false, true, 0},
                    Case{"WithADelegate", 200ms, true, true, 0},
                    Case{"WithoutTicks", 0ms, false, true, 0},
                    Case{"WithAMemberOfMemberlist", 200ms, false, false, 0},
                    Case{"BehindALongQueue", 200ms, false, true, 20},
                    Case{"BehindALongQueueOfMemberlists", 200ms, false, false, 20},
                    Case{"BehindALongQueueWithADelegate", 200ms, true, true, 20}),
    [](const auto& info) { return info.param.name; });

// Gossip also ends early if the queue is long.
TEST(GossipSkipping, EndsWhenAllKnowALongQueue) {
  MachineBench bench{gossiping()};
  for (std::uint8_t i = 2; i < 42; ++i) bench.hear_alive("m" + std::to_string(i), i, 1);
  bench.live(20s);
  for (std::uint8_t about = 2; about < 42; ++about) {
    for (std::uint8_t from = 2; from < 42; ++from) {
      const Endpoint endpoint = endpoint_of(about);
      bench.hear(alive("m" + std::to_string(about), endpoint, 2), endpoint_of(from));
    }
  }
  bench.live(2s);
  EXPECT_EQ(bench.queued(), 0u);
}

// A container that restarts under another name at the same address.
TEST(GossipSkipping, AnOldNameAtTheSameAddressDelaysNothing) {
  MachineBench bench{gossiping()};
  bench.hear_alive("old", 2, 1);
  bench.hear_alive("b", 2, 1);
  bench.live(3s);
  bench.hear_dead("old", 1, "b");
  bench.live(3s);
  bench.story();
  bench.node.set_metadata(bench.now, 1, "new");
  bench.live(5s);
  EXPECT_EQ(bench.story(), "update a, done");
}

TEST(GossipSkipping, ALeaveIsRetransmittedFully) {
  MachineBench bench{gossiping()};
  bench.hear_alive("b", 2, 1);
  bench.live(20s);
  bench.node.leave(bench.now, 1);
  int times = 0;
  for (const auto& packet : bench.live(5s)) times += packet->first<wire::Dead>() != nullptr ? 1 : 0;
  EXPECT_EQ(times, 4 + 1);  // and the ping that asks for an acknowledgement
}

}  // namespace
}  // namespace gossipod::swim::test
