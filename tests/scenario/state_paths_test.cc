// The latency of state updates on paths with loss, a small MTU or a gateway, in virtual time.
#include <algorithm>
#include <utility>
#include <vector>

#include "scenario/state_fixture.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;

class StatePaths : public StateCluster {
 protected:
  struct Pattern {
    const char* name = "";
    std::size_t writes = 0;
    Duration gap{};
    std::size_t burst = 0;  // so many writes at once precede every tenth, and are not measured
    std::size_t members = 5;
  };

  // Member 0 writes or broadcasts. Returns the sorted latencies at all others, in microseconds.
  std::vector<Duration::rep> latencies(const Pattern& pattern, bool broadcasts) {
    start({.members = pattern.members, .check_every = 256});
    world->set_weather({.loss_per_thousand = 250});
    sent_.clear();
    seen_.assign(world->size(), 0);
    latencies_.clear();
    for (std::size_t i = 0; i < pattern.writes; ++i) {
      if (i % 10 == 0 && pattern.burst > 0) {
        for (std::size_t j = 0; j < pattern.burst; ++j) send(broadcasts, false);
        observe_for(pattern.gap);
      }
      send(broadcasts, true);
      observe_for(pattern.gap);
    }
    observe_for(30s);
    EXPECT_EQ(latencies_.size(), pattern.writes * (world->size() - 1));
    std::ranges::sort(latencies_);
    return latencies_;
  }

  void use_gateway(std::size_t member, std::size_t gateway, bool cuts_tcp) {
    for (std::size_t other = 0; other < world->size(); ++other) {
      if (other == member || other == gateway) continue;
      for (const auto& [from, to] : {std::pair{member, other}, std::pair{other, member}}) {
        world->loop().cut_datagrams(world->address_of(from), world->address_of(to));
        if (cuts_tcp) world->loop().cut_streams(world->address_of(from), world->address_of(to));
      }
    }
  }

 private:
  void send(bool broadcasts, bool measured) {
    std::string value = std::to_string(sent_.size());
    value.resize(100, ' ');
    if (broadcasts) {
      EXPECT_TRUE(world->broadcast(0, value));
    } else {
      set(0, "key/" + std::to_string(sent_.size() % 4), value);
    }
    sent_.push_back(measured ? world->now() : never);
  }
  void add_latency(std::size_t index) {
    if (sent_[index] != never) latencies_.push_back((world->now() - sent_[index]) / 1us);
  }
  void observe_for(Duration span) {
    for (const TimePoint end = world->now() + span; world->now() < end;) {
      world->loop().turn(end - world->now());
      for (const Received& received : world->received()) add_latency(std::stoul(received.data));
      world->forget_received();
      for (std::size_t reader = 1; reader < world->size(); ++reader) {
        const std::uint64_t version = read(reader, 0).value_or(State{}).stamp().version;
        while (seen_[reader] < version) add_latency(seen_[reader]++);
      }
    }
  }

  std::vector<TimePoint> sent_;    // by message, or by version - 1
  std::vector<std::size_t> seen_;  // the version at each reader
  std::vector<Duration::rep> latencies_;
};

TEST_F(StatePaths, WritesUnderLossAreAsFastAsBroadcasts) {
  for (const Pattern& pattern :
       {Pattern{"single", 200, 1700ms}, Pattern{"10 per second", 500, 100ms},
        Pattern{"50 per second", 1000, 20ms}, Pattern{"250 per second", 2000, 4ms},
        Pattern{"500 per second", 3000, 2ms}, Pattern{"1,000 per second", 3000, 1ms},
        Pattern{"5,000 per second", 5000, 200us}, Pattern{"after bursts", 300, 100ms, 200},
        Pattern{"30 members", 200, 100ms, 0, 30}}) {
    const auto writes = latencies(pattern, false);
    const auto broadcasts = latencies(pattern, true);
    for (const std::size_t percent : {50U, 90U}) {
      const auto write = writes.at(writes.size() * percent / 100);
      const auto broadcast = broadcasts.at(broadcasts.size() * percent / 100);
      EXPECT_LE(write, 2 * broadcast) << pattern.name << ", percentile " << percent;
    }
  }
}

TEST_F(StatePaths, OneStallOfAReaderDoesNotSlowDownLaterWrites) {
  start({.members = 2});
  for (int i = 0; i < 100; ++i) {
    if (i == 10) world->stall(1, 100ms);
    set(0, "key", std::to_string(i));
    world->run_for(10ms);
    EXPECT_TRUE(has_spread(0) || (i >= 10 && i <= 21)) << i;
  }
}

TEST_F(StatePaths, ARiseInLatencyDoesNotSlowDownOccasionalWrites) {
  start({.members = 4});
  world->set_weather({.latency_min = 45ms, .latency_max = 45ms});
  for (int i = 0; i < 50; ++i) {
    set(0, "key", std::to_string(i));
    ASSERT_TRUE(spreads_within(0, 50ms)) << i;
    world->run_for(150ms);
  }
}

TEST_F(StatePaths, EarlierStallsDoNotDelayAChangeThatIsTooLongForThePath) {
  start({.members = 2});
  world->limit_datagrams(1, 512);
  for (int i = 0; i < 10; ++i) {
    world->stall(1, 900ms);
    set(0, "key", std::to_string(i));
    world->run_for(20s);
    set(0, "key", noise(1000));
    ASSERT_TRUE(spreads_within(0, 500ms)) << i;
    world->run_for(1s);
  }
}

TEST_F(StatePaths, AWriteAfterAnOutageDoesNotWaitForTheBackoffOfEarlierOnes) {
  start({.members = 8});
  world->limit_datagrams(1, 512);
  world->set_weather({.latency_min = 20ms, .latency_max = 20ms});
  for (Duration outage = 1s; outage < 6s; outage += 330ms) {
    set(0, "key", "before");
    world->run_for(1s);
    world->loop().cut_datagrams(world->address_of(0), world->address_of(1));
    world->loop().cut_datagrams(world->address_of(1), world->address_of(0));
    set(0, "key", "during");
    world->run_for(outage);
    world->heal();
    set(0, "key", noise(2000));
    EXPECT_TRUE(spreads_within(0, 450ms)) << outage / 1ms;
    world->run_for(20s);
  }
}

TEST_F(StatePaths, ChangesCrossAPathThatDropsLargeDatagrams) {
  for (const std::size_t limit : {1280U, 512U}) {
    start({.members = 8});
    world->limit_datagrams(7, limit);
    for (std::size_t i = 0; i < 20; ++i) {
      const std::size_t owner = i % 4 < 2 ? 0 : 7;
      set(owner, "key/" + std::to_string(i % 3), noise(i % 2 == 0 ? limit : 10));
      EXPECT_TRUE(spreads_within(owner, 250ms)) << limit << " " << i;
    }
    // Steady writes.
    for (std::uint64_t i = 0; i < 300; ++i) {
      set(0, "steady", noise(limit));
      world->run_for(10ms);
      const auto version = [&](std::size_t reader) {
        return read(reader, 0).value_or(State{}).stamp().version;
      };
      ASSERT_LE(version(0) - version(7), 25U);
    }
    world->run_for(5s);
    const std::uint64_t repeated = total(Counter::state_updates_retransmitted);
    world->run_for(1min);
    EXPECT_EQ(total(Counter::state_updates_retransmitted), repeated);
  }
}

TEST_F(StatePaths, WithoutTcpAFullPacketIsRepeatedUntilItArrives) {
  start({.members = 2});
  world->loop().cut_streams(world->address_of(0), world->address_of(1));
  world->loop().cut_streams(world->address_of(1), world->address_of(0));
  world->limit_datagrams(1, 512);
  set(0, "key", noise(1000));
  EXPECT_FALSE(spreads_within(0, 5s));
  world->limit_datagrams(1, SIZE_MAX);
  EXPECT_TRUE(spreads_within(0, 10s));
}

TEST_F(StatePaths, AMemberBehindAGatewayReadsAndWritesOverTcp) {
  start({.members = 14, .lacks_framing = [](std::size_t) { return true; }});
  use_gateway(13, 6, /*cuts_tcp=*/false);
  for (int i = 0; i < 50; ++i) {
    for (const std::size_t owner : {0U, 13U}) {
      set(owner, "key", noise(i % 2 == 0 ? 10 : 5000));
      ASSERT_TRUE(spreads_within(owner, 5s)) << owner << " " << i;
    }
  }
  world->run_for(10s);
  const std::uint64_t repeated = total(Counter::state_updates_retransmitted);
  world->run_for(1min);
  EXPECT_EQ(total(Counter::state_updates_retransmitted), repeated);

  world->heal();
  set(0, "key", "direct");
  EXPECT_TRUE(spreads_within(0, 10ms));
}

TEST_F(StatePaths, AGatewayPassesOnTheMapsIfTcpIsBlockedToo) {
  start({.members = 14});
  use_gateway(13, 6, /*cuts_tcp=*/true);
  for (int i = 0; i < 20; ++i) {
    for (const std::size_t owner : {0U, 13U}) {
      set(owner, "key", noise(i % 2 == 0 ? 10 : 5000));
      ASSERT_TRUE(spreads_within(owner, 30s)) << owner << " " << i;
    }
  }
}

}  // namespace
}  // namespace gossipod::sim
