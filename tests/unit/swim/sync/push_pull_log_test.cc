// A failed push-pull is a warning only if it tells the operator something new.
#include <gtest/gtest.h>

#include <set>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

using Levels = std::set<Fact::Level>;

class FailureLog final : public Observer {
 public:
  [[nodiscard]] Fact::Level level() const noexcept override { return Fact::Level::info; }
  void on_log_record(const Fact& fact) noexcept override {
    if (fact.id == Fact::Id::push_pull_failed) levels.insert(fact.level);
  }
  Levels levels;
};

// The node knows b and c.
class PushPullLogTest : public testing::Test {
 protected:
  static Config config() {
    Config config = default_config();
    config.probing_interval = 24h;
    return config;
  }
  void SetUp() override {
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
  }
  // Fails every connection for that long, and returns the levels that were logged.
  Levels fail_connections(Duration duration, Errc code = Errc::connection_failed) {
    const Error error{code, {}, "failed"};
    for (Duration passed{}; passed < duration; passed += 1s) {
      bench.pass(1s);
      bench.provoke();
      for (const StreamOrder& order : bench.streams()) {
        if (order.kind != StreamOrder::Kind::open) continue;
        peer_down.insert(order.peer_down);
        bench.node.on_stream_closed(bench.now, order.stream, &error);
      }
    }
    return std::exchange(log.levels, {});
  }
  // Starts a push-pull that no caller waits for.
  void dial(std::uint8_t host) { bench.node.join(bench.now, 0, {endpoint_of(host), {}}); }

  std::set<bool> peer_down;  // of all connections so far
  FailureLog log;
  MachineBench bench{config(), nullptr, 1, &log};
};

TEST_F(PushPullLogTest, ReconnectingToAFailedMemberIsNoWarning) {
  bench.hear_dead("b", 1, "c");
  for (const Errc code : {Errc::connection_failed, Errc::timed_out, Errc::busy}) {
    EXPECT_EQ(fail_connections(2min, code), Levels{Fact::Level::info});
  }
  EXPECT_GT(bench.counters[Counter::push_pulls_failed], 0U);
  EXPECT_EQ(peer_down, std::set{true});
}

TEST_F(PushPullLogTest, ReconnectingIsNoWarningAfterAnotherMemberTookTheAddress) {
  bench.hear_dead("b", 1, "c");
  bench.hear_alive("d", 2, 1);
  EXPECT_EQ(fail_connections(2min, Errc::busy), Levels{Fact::Level::info});
  EXPECT_EQ(peer_down, std::set{true});
}

TEST_F(PushPullLogTest, AnAttemptFromBeforeThePeerCameBackCausesNoWarning) {
  bench.hear_dead("b", 1, "c");
  dial(2);
  bench.hear_alive("b", 2, 2);
  EXPECT_EQ(fail_connections(1s, Errc::timed_out), Levels{Fact::Level::info});
}

TEST_F(PushPullLogTest, RetryingAFailedSeedIsNoWarningAfterItIsReaped) {
  dial(2);
  bench.hear_dead("b", 1, "c");
  EXPECT_EQ(fail_connections(10min), Levels{Fact::Level::info});
  ASSERT_EQ(bench.belief("b"), "none");
  dial(2);
  EXPECT_EQ(fail_connections(1s), Levels{Fact::Level::info});
}

TEST_F(PushPullLogTest, APeerThatLeftDuringTheExchangeCausesNoWarning) {
  dial(2);
  bench.hear_dead("b", 1, "b");
  EXPECT_EQ(fail_connections(1s), Levels{Fact::Level::info});
}

TEST_F(PushPullLogTest, ASuspectPeerCausesNoWarning) {
  dial(2);
  bench.hear_suspect("b", 1, "c");
  EXPECT_EQ(fail_connections(1s), Levels{Fact::Level::info});
}

TEST_F(PushPullLogTest, AnUnreachableLiveMemberCausesAWarning) {
  dial(2);
  EXPECT_EQ(fail_connections(1s), Levels{Fact::Level::warning});
  EXPECT_EQ(peer_down, std::set{false});
}

TEST_F(PushPullLogTest, AnUnreachableUnknownSeedCausesAWarning) {
  dial(9);
  EXPECT_EQ(fail_connections(1s), Levels{Fact::Level::warning});
}

TEST_F(PushPullLogTest, AnInvalidResponseFromAFailedMemberCausesAWarning) {
  bench.hear_dead("b", 1, "c");
  EXPECT_EQ(fail_connections(2min, Errc::protocol), Levels{Fact::Level::warning});
}

}  // namespace
}  // namespace gossipod::swim::test
