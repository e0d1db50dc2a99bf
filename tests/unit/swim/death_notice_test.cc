// Node::fail: a node declares itself dead because the service that it represents has failed.
#include <gtest/gtest.h>

#include <string>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

class DeathNotice : public testing::Test {
 protected:
  // The node knows b, and its gossip queue is empty.
  void SetUp() override {
    bench.hear_alive("b", 2, 3);
    for (int i = 0; i < 20; ++i) bench.provoke();
    bench.story();
  }

  // Describes the next packet, such as "dead a/1 by watchdog".
  std::string next_updates() {
    for (const auto& packet : bench.provoke()) {
      if (const auto* dead = packet->first<wire::Dead>()) {
        return "dead " + std::string{dead->node} + "/" + std::to_string(dead->incarnation.value()) +
               " by " + std::string{dead->from};
      }
    }
    return "";
  }

  MachineBench bench;
};

TEST_F(DeathNotice, IsNotAGracefulLeave) {
  bench.node.fail(bench.now, 5, "watchdog");
  EXPECT_EQ(bench.belief("a"), "dead/1");
  EXPECT_EQ(bench.story(), "dead a");
  bench.answer_pings();
  for (int i = 0; i < 4; ++i) EXPECT_EQ(next_updates(), "dead a/1 by watchdog");
  EXPECT_EQ(next_updates(), "");
  EXPECT_EQ(bench.story(), "done");
}

TEST_F(DeathNotice, IsNotRefuted) {
  bench.node.fail(bench.now, 0, "watchdog");
  bench.hear_dead("a", 1, "b");
  bench.hear_suspect("a", 4, "b");
  bench.hear_alive("a", 1, 9);
  EXPECT_EQ(bench.belief("a"), "dead/1");
  bench.pass(10min);
  EXPECT_EQ(bench.belief("a"), "dead/1");
  EXPECT_EQ(bench.counters[Counter::refutations], 0u);
}

TEST_F(DeathNotice, TheReporterMayBeAMember) {
  bench.node.fail(bench.now, 0, "b");
  EXPECT_EQ(next_updates(), "dead a/1 by b");
}

TEST_F(DeathNotice, ALaterLeaveWaitsForIt) {
  bench.node.fail(bench.now, 5, "watchdog");
  bench.node.leave(bench.now, 6);
  EXPECT_EQ(bench.belief("a"), "dead/1");
  bench.answer_pings();
  for (int i = 0; i < 4; ++i) EXPECT_EQ(next_updates(), "dead a/1 by watchdog");
  EXPECT_EQ(bench.story(), "dead a, done, done");
}

TEST_F(DeathNotice, RejectsAnInvalidReporter) {
  for (const std::string& by : {std::string{"a"}, std::string{}, std::string(300, 'x')}) {
    bench.node.fail(bench.now, 5, by);
    bench.collect();
    ASSERT_EQ(bench.events.size(), 1u);
    ASSERT_TRUE(bench.events.front().error);
    EXPECT_EQ(bench.events.front().error->field, "by");
    bench.events.clear();
    EXPECT_EQ(bench.belief("a"), "alive/1");
  }
}

TEST(DeathNoticeAlone, CompletesImmediately) {
  MachineBench bench;
  bench.node.fail(bench.now, 5, "watchdog");
  EXPECT_EQ(bench.story(), "join a, dead a, done");
}

}  // namespace
}  // namespace gossipod::swim::test
