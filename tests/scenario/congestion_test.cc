// A sender that broadcasts faster than a link can carry, in virtual time.
#include <gtest/gtest.h>

#include <algorithm>
#include <ranges>
#include <string>
#include <tuple>
#include <utility>

#include "delivery.h"

namespace gossipod::sim {
namespace {

struct Path {
  int kbit = 0;  // per second
  int queue_ms = 0;
  int round_trip_ms = 0;
  int receivers = 0;
  int loss_percent = 0;  // random, in both directions

  [[nodiscard]] double bytes_per_second() const { return 125.0 * kbit; }
  [[nodiscard]] VirtualBottleneck link() const {
    return {static_cast<std::uint64_t>(bytes_per_second()),
            static_cast<std::size_t>(bytes_per_second() * queue_ms / 1000)};
  }
  [[nodiscard]] VirtualBottleneck policer(int burst_ms = 1000) const {
    return {.bytes_per_second = static_cast<std::uint64_t>(bytes_per_second()),
            .burst_bytes = static_cast<std::size_t>(bytes_per_second() * burst_ms / 1000)};
  }
};

class Congestion : public Delivery {
 protected:
  static constexpr std::size_t message_bytes = 400;

  struct Usage {
    double use = 0;   // delivered payload, as a share of the link
    double loss = 0;  // of the sender's packets, in the link's queue
  };

  void start_on(const Path& path, std::uint64_t seed = 1) {
    const auto configure = [](std::size_t, Config& config) {
      config.broadcast_bandwidth = 1'000'000'000;
    };
    const Duration one_way = path.round_trip_ms * 500us + 100us;
    start({.members = static_cast<std::size_t>(path.receivers) + 1,
           .weather = {one_way, one_way + 20us},
           .configure = configure},
          seed);
    world->set_weather({one_way, one_way + 20us, 10U * static_cast<unsigned>(path.loss_percent)});
  }

  // The share of member 0's packets that bottlenecks drop while `action` runs.
  double loss_during(const auto& action) {
    const std::uint64_t packets = world->counter(0, Counter::packets_sent);
    const std::uint64_t dropped = world->loop().tally().congested;
    action();
    return static_cast<double>(world->loop().tally().congested - dropped) /
           static_cast<double>(world->counter(0, Counter::packets_sent) - packets);
  }

  // Member 0 offers one and a half times what the link carries to `flows` members.
  Usage overload(const Path& path, int flows, Duration span) {
    const std::size_t received = world->received().size();
    const double per_tick = 1.5 * path.bytes_per_second() / 100 / message_bytes / flows;
    const double loss = loss_during([&] {
      double due = 0;
      for (const TimePoint end = world->now() + span; world->now() < end; world->run_for(10ms)) {
        due += per_tick;
        while (due >= 1) {
          send(0, message_bytes);
          --due;
        }
      }
    });
    const double capacity = path.bytes_per_second() * std::chrono::duration<double>(span).count();
    return {static_cast<double>((world->received().size() - received) * message_bytes) / capacity,
            loss};
  }

  // For a member behind the only bottleneck.
  double use_by(std::size_t member, const Path& path, Duration span) {
    const auto bytes = static_cast<double>((senders.size() - lacking(member)) * message_bytes);
    return bytes / (path.bytes_per_second() * std::chrono::duration<double>(span).count());
  }
  double loss_at(std::size_t member) {
    const auto dropped = static_cast<double>(world->loop().tally().congested);
    return dropped /
           (dropped + static_cast<double>(world->counter(member, Counter::packets_received)));
  }

  void expect_all_delivered(Duration within) {
    const std::size_t due = senders.size() * (world->size() - 1);
    EXPECT_TRUE(world->until([&] { return world->received().size() >= due; }, within));
    expect_exactly_once();
    EXPECT_EQ(world->count(swim::Event::Kind::suspect), 0U);
  }
};

class SlowUplink : public Congestion, public testing::WithParamInterface<Path> {};

TEST_P(SlowUplink, IsUsedWellWithLittleLossAndNoSuspicion) {
  const Path path = GetParam();
  start_on(path);
  world->loop().set_bottlenecks(world->address_of(0), path.link());
  const Duration span = path.kbit > 100'000 ? 2s : 20s;
  const Usage usage = overload(path, path.receivers, span);
  EXPECT_GE(usage.use, 0.7);
  EXPECT_LT(usage.loss, 0.1);
  expect_all_delivered(2 * span);
}

INSTANTIATE_TEST_SUITE_P(
    Paths, SlowUplink,
    testing::Values(Path{2000, 50, 0, 1}, Path{2000, 50, 0, 9}, Path{2000, 50, 0, 49},
                    Path{2000, 400, 0, 1}, Path{2000, 400, 0, 9}, Path{2000, 2000, 0, 49},
                    Path{2000, 10, 0, 1}, Path{2000, 10, 0, 9}, Path{2000, 50, 100, 4},
                    Path{2000, 100, 300, 9}, Path{2000, 20, 200, 9}, Path{2000, 50, 20, 9, 5},
                    Path{256, 200, 20, 4}, Path{512, 1000, 50, 9}, Path{20'000, 50, 100, 9},
                    Path{20'000, 2, 10, 9}, Path{200'000, 1, 0, 9}, Path{200'000, 20, 2, 19}),
    [](const auto& test) {
      const Path& path = test.param;
      return std::to_string(path.kbit) + "kbit_queue" + std::to_string(path.queue_ms) + "_trip" +
             std::to_string(path.round_trip_ms) + "_to" + std::to_string(path.receivers) + "_loss" +
             std::to_string(path.loss_percent);
    });

// A policer drops the excess without queueing it, so its loss looks random at first.
TEST_F(Congestion, TheRateSettlesBehindAPolicer) {
  for (const int burst_ms : {100, 1000}) {
    for (const Path& path : {Path{256, 0, 0, 3}, Path{800, 0, 0, 1}, Path{2000, 0, 0, 3},
                             Path{2000, 0, 40, 9}, Path{10'000, 0, 4, 3}}) {
      SCOPED_TRACE(testing::Message() << path.kbit << " kbit, burst " << burst_ms);
      start_on(path);
      world->loop().set_bottlenecks(world->address_of(0), path.policer(burst_ms));
      overload(path, path.receivers, 10s);  // the search for the rate
      const Usage usage = overload(path, path.receivers, 30s);
      EXPECT_GE(usage.use, 0.7);
      EXPECT_LT(usage.loss, 0.1);
      expect_all_delivered(2min);
    }
  }
}

// The burst allowance hides the first seconds above the policer's rate.
TEST_F(Congestion, TheRatePassesThatOfAPolicerInSmallSteps) {
  const Path path{800, 0, 0, 1};
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    start_on(path, seed);
    world->loop().set_bottlenecks(world->address_of(0), path.policer());
    overload(path, 1, 10s);
    double worst = 0;
    for (int second = 0; second < 30; ++second) worst = std::max(worst, overload(path, 1, 1s).loss);
    EXPECT_LT(worst, 0.25) << seed;
  }
}

// With a busy receiver, the rate swings around the policer's, and some seconds lose little.
TEST_F(Congestion, APolicerIsFoundAlthoughItsLossVaries) {
  const auto send_for_ten_seconds = [this] {
    for (int i = 0; i < 3'125; ++i, world->run_for(3200us)) {
      send(0, message_bytes);
      if (i % 8 == 0) world->stall(1, rng.below(Duration{20ms}));
    }
  };
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    start_on({.receivers = 1}, seed);
    world->loop().set_bottlenecks(world->address_of(0), Path{800}.policer());
    send_for_ten_seconds();  // the search for the rate
    EXPECT_LT(loss_during(send_for_ten_seconds), 0.1) << seed;
  }
}

TEST_F(Congestion, APolicerIsUsedWellDespiteRandomLoss) {
  for (const Path& path :
       {Path{640, 0, 0, 1, 5}, Path{640, 0, 0, 1, 10}, Path{2000, 0, 40, 3, 10}}) {
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
      SCOPED_TRACE(testing::Message()
                   << path.kbit << " kbit, " << path.loss_percent << " %, seed " << seed);
      start_on(path, seed);
      world->loop().set_bottlenecks(world->address_of(0), path.policer());
      overload(path, path.receivers, 10s);  // the search for the rate
      EXPECT_GE(overload(path, path.receivers, 40s).use, 0.7);
      world->loop().set_bottlenecks(world->address_of(0), {});
      expect_all_delivered(30s);
    }
  }
}

TEST_F(Congestion, APolicerInFrontOfOneReceiverIsUsedDespiteRandomLoss) {
  const Path path{640, 0, 2, 3, 5};
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    start_on(path, seed);
    world->loop().set_bottlenecks(world->address_of(1), {}, path.policer(500));
    overload(path, 1, 40s);
    EXPECT_GE(use_by(1, path, 40s), 0.7) << seed;
  }
}

TEST_F(Congestion, APolicerInFrontOfOneReceiverDoesNotDelayTheOthersDespiteRandomLoss) {
  const Path path{640, 0, 2, 3, 5};
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    start_on(path, seed);
    world->loop().set_bottlenecks(world->address_of(1), {}, path.policer(500));
    for (int second = 0; second < 30; ++second) {
      overload(path, 1, 1s);
      ASSERT_LT(lacking(2), 300U) << "seed " << seed;  // one second's messages
    }
  }
}

TEST_F(Congestion, APolicerWithRandomLossCausesNoSpellsAtALowRate) {
  const Path path{640, 0, 0, 1, 10};
  for (std::uint64_t seed = 1; seed <= 16; ++seed) {
    start_on(path, seed);
    world->loop().set_bottlenecks(world->address_of(0), path.policer());
    overload(path, 1, 10s);  // the search for the rate
    for (int period = 0; period < 12; ++period) EXPECT_GE(overload(path, 1, 5s).use, 0.5) << seed;
  }
}

TEST_F(Congestion, APolicerInFrontOfOneReceiverDoesNotDelayTheOthers) {
  const Path offered{800, 0, 2, 3};
  start_on(offered);
  world->loop().set_bottlenecks(world->address_of(1), {}, Path{256}.policer(250));
  for (int second = 0; second < 30; ++second) {
    overload(offered, 1, 1s);
    EXPECT_LT(lacking(2), 200U) << second;  // half a second's messages
  }
}

TEST_F(Congestion, APolicerInFrontOfOneReceiverIsNotFlooded) {
  for (const int senders_count : {1, 3}) {
    const Path path{400, 0, 0, senders_count + 1};
    start_on(path);
    const auto slow = static_cast<std::size_t>(senders_count);
    world->loop().set_bottlenecks(world->address_of(slow), {}, path.policer());
    for (std::size_t i = 0; i < 12'000; ++i, world->run_for(5ms)) {
      ASSERT_TRUE(send(i % slow, message_bytes));
    }
    EXPECT_GE(use_by(slow, path, 60s), 0.7) << senders_count;
    EXPECT_LT(loss_at(slow), 0.35) << senders_count;  // includes the searches for the rate
    EXPECT_EQ(world->count(swim::Event::Kind::suspect), 0U);
  }
}

TEST_F(Congestion, APolicerIsRememberedBetweenBursts) {
  const Path path{800, 0, 0, 1};
  start_on(path);
  world->loop().set_bottlenecks(world->address_of(0), path.policer());
  for (int burst = 0; burst < 6; ++burst, world->run_for(8s)) {
    for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(send(0, message_bytes));
  }
  EXPECT_LT(loss_at(1), 0.25);
  expect_all_delivered(1s);
}

TEST_F(Congestion, TheRateRecoversOnceAPolicerIsGone) {
  const Path path{256, 0, 2, 3};
  start_on(path);
  world->loop().set_bottlenecks(world->address_of(0), Path{256}.policer(250));
  overload(path, path.receivers, 15s);
  world->loop().set_bottlenecks(world->address_of(0), {});
  for (int i = 0; i < 5'000; ++i) ASSERT_TRUE(send(0, message_bytes));  // 3 minutes at that rate
  expect_all_delivered(15s);
}

TEST_F(Congestion, ABacklogIsNotGossipedToMembersWhoseFirstAcksWereLate) {
  const Path path{2000, 50, 300, 4};
  start_on(path);
  for (int i = 0; i < 5'000; ++i) ASSERT_TRUE(send(0));
  world->run_for(2s);
  EXPECT_LT(world->gauges(0).queue_length, 100U);
  expect_all_delivered(30s);
}

TEST_F(Congestion, TheRateFollowsALinkThatChanges) {
  const Path fast{20'000, 50, 10, 4};
  const Path slow{2000, 50, 10, 4};
  start_on(fast);
  for (const Path& path : {slow, fast, slow}) {
    world->loop().set_bottlenecks(world->address_of(0), path.link());
    const Usage usage = overload(path, path.receivers, 10s);
    EXPECT_GE(usage.use, 0.7) << path.kbit;
    EXPECT_LT(usage.loss, 0.1) << path.kbit;
  }
  expect_all_delivered(3min);
}

TEST_F(Congestion, ASlowReceiverIsNotFloodedAndDoesNotDelayTheOthers) {
  const Path path{2000, 50, 2, 4};
  start_on(path);
  world->loop().set_bottlenecks(world->address_of(1), {}, path.link());
  const Usage usage = overload(path, 1, 20s);
  world->run_for(200ms);
  EXPECT_LT(usage.loss * path.receivers, 0.1);
  EXPECT_EQ(lacking(2), 0U);
  EXPECT_LT(lacking(1), senders.size() / 2);
  expect_all_delivered(20s);
}

TEST_F(Congestion, ProbesPassTheLongQueueOfASlowReceiver) {
  const Path path{400, 2000, 2, 3};
  start_on(path);
  world->loop().set_bottlenecks(world->address_of(1), {}, path.link());
  overload(path, 1, 5s);
  const std::uint64_t fallbacks = world->counter(1, Counter::probe_fallbacks);
  overload(path, 1, 85s);
  EXPECT_GE(use_by(1, path, 90s), 0.7);
  EXPECT_EQ(world->counter(1, Counter::probe_fallbacks), fallbacks);
}

TEST_F(Congestion, SeveralSendersShareTheShortQueueOfASlowReceiver) {
  // The queue holds four frames, so five senders overflow it with one frame each.
  for (const auto& [senders_count, loss_max] : {std::pair{2, 0.08}, {3, 0.13}, {5, 0.25}}) {
    const Path path{1000, 40, 0, senders_count + 1};
    start_on(path);
    const auto slow = static_cast<std::size_t>(senders_count);
    world->loop().set_bottlenecks(world->address_of(slow), {}, path.link());
    for (int i = 0; i < 6'000; ++i) {
      for (std::size_t sender = 0; sender < slow; ++sender) ASSERT_TRUE(send(sender, 400));
      world->run_for(5ms);
    }
    EXPECT_GE(use_by(slow, path, 30s), 0.7) << senders_count;
    EXPECT_LT(loss_at(slow), loss_max) << senders_count;
    EXPECT_EQ(world->count(swim::Event::Kind::suspect), 0U);
  }
}

TEST_F(Congestion, SeveralSendersKeepTheLongQueueOfASlowReceiverShort) {
  const Path path{240, 10'000};
  for (const auto& [senders_count, gap] : {std::pair{4U, 0s}, {4U, 4s}, {8U, 2s}}) {
    SCOPED_TRACE(testing::Message() << senders_count << " senders, " << gap.count() << " s apart");
    start_without_fallback(senders_count + 1);  // virtual TCP has no bottleneck
    world->loop().set_bottlenecks(world->address_of(0), {}, path.link());
    const TimePoint began = world->now();
    for (std::size_t sender = 1; sender <= senders_count; ++sender, world->run_for(gap)) {
      for (int i = 0; i < 1'500; ++i) ASSERT_TRUE(send(sender, message_bytes));
    }
    while (world->now() < began + 60s) {
      world->send(1, 0, std::to_string(senders.size()));
      const std::size_t seen = world->received().size();
      world->run_for(3s);
      EXPECT_TRUE(std::ranges::any_of(
          world->received() | std::views::drop(seen),
          [&](const Received& one) { return one.data == std::to_string(senders.size()); }));
    }
    const auto delivered = std::ranges::count(world->received(), 0U, &Received::by);
    EXPECT_GE(static_cast<double>(delivered) * message_bytes / (60 * path.bytes_per_second()), 0.8);
    EXPECT_LT(world->counter(0, Counter::broadcasts_repeated), 20U);
  }
}

TEST_F(Congestion, PeersDoNotFloodASlowReceiverWhileItsSendersRun) {
  constexpr std::size_t senders_count = 8;
  const Path path{64, 3'400};
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    start_without_fallback(senders_count + 1, seed);
    world->loop().set_bottlenecks(world->address_of(0), {}, path.link());
    for (std::size_t i = 0; i < 1'125; ++i, world->run_for(40ms)) {
      ASSERT_TRUE(send(1 + i % senders_count, message_bytes));
    }
    EXPECT_GE(use_by(0, path, 45s), 0.35) << seed;
    EXPECT_TRUE(world->until(
        [&] { return world->received().size() >= senders.size() * senders_count; }, 90s))
        << seed;
    expect_exactly_once();
  }
}

TEST_F(Congestion, PeersDoNotFloodASlowReceiverAfterTheSenderHasCrashed) {
  for (const Path& path : {Path{2000, 50, 2, 3}, Path{512, 150, 20, 3}}) {
    start_on(path);
    world->loop().set_bottlenecks(world->address_of(1), {}, path.link());
    for (int i = 0; i < path.kbit * 4; ++i) ASSERT_TRUE(send(0, message_bytes));
    ASSERT_TRUE(world->until([&] { return lacking(2) + lacking(3) == 0; }, 5s));
    world->kill(0);
    EXPECT_TRUE(world->until([&] { return lacking(1) == 0; }, 30s)) << path.kbit;
    // This includes the first rounds of both peers, which have the full size.
    EXPECT_LT(loss_at(1), 0.33) << path.kbit;
  }
}

TEST_F(Congestion, ADelayThatVariesByItselfIsNotMistakenForIt) {
  const Path offered{1600, 0, 10, 1};
  start_on(offered);
  double use = 0;
  constexpr int periods = 200;
  for (int period = 0; period < periods; ++period) {
    const Duration one_way = 5ms + rng.below(Duration{30ms});
    world->set_weather({one_way, one_way});
    use += overload(offered, 1, 100ms).use / periods;
  }
  EXPECT_GE(use, 1.3);
}

TEST_F(Congestion, AFewMessagesLeaveAtOnce) {
  start_on({.receivers = 2});
  for (int i = 0; i < 15; ++i) ASSERT_TRUE(send(0, 1'000));
  world->run_for(2ms);
  expect_exactly_once();
}

TEST_F(Congestion, ANewSenderDoesNotStallUnderHeavyRandomLoss) {
  for (const int receivers : {1, 2, 8}) {
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
      start_on({.receivers = receivers, .loss_percent = 30}, seed);
      for (int i = 0; i < 400; ++i, world->run_for(5ms)) ASSERT_TRUE(send(0, 1'000));
      const std::size_t due = senders.size() * (world->size() - 1);
      EXPECT_TRUE(world->until([&] { return world->received().size() >= due; }, 2500ms))
          << receivers << " receivers, seed " << seed;
    }
  }
}

TEST_F(Congestion, APathThatNarrowsIsNotMistakenForIt) {
  start_on({.receivers = 1});
  for (int i = 0; i < 20; ++i, world->run_for(200ms)) ASSERT_TRUE(send(0, 1'300));
  world->limit_datagrams(1, 512);
  for (int i = 0; i < 400; ++i, world->run_for(1ms)) ASSERT_TRUE(send(0));
  expect_all_delivered(1s);
}

TEST_F(Congestion, APausedReceiverIsNotMistakenForIt) {
  start_on({.receivers = 4});
  for (std::size_t member = 1; member <= 3; ++member) {
    for (int i = 0; i < 10; ++i, world->run_for(20ms)) ASSERT_TRUE(send(0));
    world->stall(member, 400ms);
    for (int i = 0; i < 20; ++i, world->run_for(20ms)) ASSERT_TRUE(send(0));
    world->run_for(10ms);
  }
  for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(send(0));
  expect_all_delivered(500ms);
}

TEST_F(Congestion, ARouteThatGrewLongerWhileIdleIsNotMistakenForIt) {
  start_on({.receivers = 9});
  for (int i = 0; i < 10; ++i, world->run_for(200ms)) ASSERT_TRUE(send(0));
  world->set_weather({40ms, 40ms});
  world->run_for(2s);
  for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(send(0));
  expect_all_delivered(2s);
}

TEST_F(Congestion, ALossyRouteThatGrowsLongerIsNotMistakenForIt) {
  for (const int receivers : {1, 3}) {
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
      const Path offered{960, 0, 40, receivers, 5};
      start_on(offered, seed);
      overload(offered, receivers, 15s);
      world->set_weather({60ms, 60ms + 20us, 50});
      EXPECT_GE(overload(offered, receivers, 20s).use, 1.4) << receivers << ", seed " << seed;
    }
  }
}

TEST_F(Congestion, ARouteThatGrowsMuchLongerOrJittersIsNotMistakenForIt) {
  constexpr std::uint64_t seeds = 8;
  // At 300 ms, the receiver's window has no room for both the offered 1.5 and retransmissions.
  for (const auto& [one_way, jitter, loss_percent, use_min] :
       {std::tuple{150ms, 0ms, 0, 1.3}, {150ms, 0ms, 5, 0.95}, {50ms, 20ms, 5, 1.3}}) {
    const Path offered{960, 0, 40, 1, loss_percent};
    double use = 0;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      start_on(offered, seed);
      overload(offered, 1, 15s);
      world->set_weather(
          {one_way, one_way + jitter + 20us, 10U * static_cast<unsigned>(loss_percent)});
      use += overload(offered, 1, 20s).use / seeds;
    }
    EXPECT_GE(use, use_min) << one_way.count() << " ms, " << loss_percent << " %";
  }
}

TEST_F(Congestion, NoSenderStaysSlowOnALossyRouteThatHasGrownLonger) {
  for (const auto& [one_way, loss_percent, use_min] :
       {std::tuple{150ms, 5, 0.3}, {60ms, 10, 1.0}}) {
    const Path offered{960, 0, 40, 1, loss_percent};
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      start_on(offered, seed);
      overload(offered, 1, 15s);
      world->set_weather({one_way, one_way + 20020us, 10U * static_cast<unsigned>(loss_percent)});
      EXPECT_GE(overload(offered, 1, 20s).use, use_min) << one_way.count() << " ms, seed " << seed;
    }
  }
}

TEST_F(Congestion, APolicerIsNotFloodedForLongAfterRandomLossHasEnded) {
  const Path path{640, 0, 0, 1, 20};
  constexpr std::uint64_t seeds = 24;
  double loss = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    start_on(path, seed);
    world->loop().set_bottlenecks(world->address_of(0), path.policer());
    overload(path, 1, 24s);
    world->set_weather({100us, 120us});
    overload(path, 1, 20s);
    loss += overload(path, 1, 20s).loss / seeds;
  }
  EXPECT_LT(loss, 0.13);
}

TEST_F(Congestion, DeliveryResumesAfterVeryHeavyRandomLoss) {
  for (const auto& [path, within] : {std::pair{Path{640, 0, 2, 2, 10}, 15s},
                                     {Path{640, 0, 2, 2, 25}, 15s},
                                     {Path{320, 0, 40, 2}, 5s},
                                     {Path{320, 0, 90, 1}, 5s}}) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      start_on(path, seed);
      const Duration one_way = path.round_trip_ms * 500us;
      world->set_weather({one_way, one_way, 600});
      overload(path, 3, 22s);
      world->set_weather({one_way, one_way, 10U * static_cast<unsigned>(path.loss_percent)});
      EXPECT_TRUE(world->until([&] { return lacking(1) == 0; }, within))
          << path.loss_percent << " %, " << path.round_trip_ms << " ms, seed " << seed;
    }
  }
}

TEST_F(Congestion, ModerateRandomLossIsNotMistakenForAPolicer) {
  const Path offered{427, 0, 0, 2, 10};
  for (std::uint64_t seed = 1; seed <= 24; ++seed) {
    start_on(offered, seed);
    int seconds_behind = 0;
    for (int second = 0; second < 40; ++second) {
      overload(offered, 1, 1s);
      if (lacking(1) > 200) ++seconds_behind;  // one second's messages
    }
    EXPECT_LT(seconds_behind, 10) << seed;
  }
}

TEST_F(Congestion, RandomLossIsNotMistakenForIt) {
  for (const int loss_percent : {5, 15, 30}) {
    const Path offered{8000, 0, 20, 9, loss_percent};
    start_on(offered);
    const Usage usage = overload(offered, offered.receivers, 20s);
    EXPECT_GE(usage.use, 1.4) << loss_percent;
  }
}

}  // namespace
}  // namespace gossipod::sim
