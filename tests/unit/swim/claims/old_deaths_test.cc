// Reports of a death that arrive long after it, because of a pause or a network partition.
#include <gtest/gtest.h>

#include <algorithm>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

using namespace std::chrono_literals;

class OldDeathsTest : public testing::Test {
 protected:
  void SetUp() override {
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
    bench.hear_alive("d", 4, 1);
    bench.live(10s);
    bench.story();
  }
  bool gossips_a_death() {
    return std::ranges::any_of(bench.live(2s), [](const auto& packet) {
      return packet->template first<wire::Dead>() != nullptr;
    });
  }
  void forget_b_and_meet_it_again() {
    bench.hear_dead("b", 1, "c");
    bench.live(70s);
    ASSERT_EQ(bench.belief("b"), "none");
    bench.hear_alive("b", 2, 1, {}, endpoint_of(2));
    bench.story();
  }

  MachineBench bench{product_config()};
};

TEST_F(OldDeathsTest, AFreshOneIsForwarded) {
  bench.hear_dead("b", 1, "c");
  EXPECT_TRUE(gossips_a_death());
}

TEST_F(OldDeathsTest, OneThatWaitedInTheSocketCanBeRefutedFirst) {
  bench.now += 40s;
  bench.hear_dead("b", 1, "c");
  bench.node.on_deadline(bench.now);
  bench.hear_alive("b", 2, 2);
  EXPECT_FALSE(gossips_a_death());
  EXPECT_EQ(bench.story(), "");
}

TEST_F(OldDeathsTest, AMemberThatIsBackDoesNotDieOfItsOldDeathAgain) {
  forget_b_and_meet_it_again();
  bench.hear_dead("b", 1, "c");
  bench.hear_alive("b", 2, 2);
  bench.live(5s);
  EXPECT_EQ(bench.story(), "");
}

TEST_F(OldDeathsTest, ARestartedMemberCanDieAtTheSameIncarnation) {
  forget_b_and_meet_it_again();
  bench.pass(100ms);
  for (const auto& packet : bench.sent()) {
    const auto* ping = packet->first<wire::Ping>();
    if (ping == nullptr || ping->uptime == 0) continue;
    bench.hear(wire::Ack{.sequence = ping->sequence, .uptime = 500}, packet->to);
  }
  bench.hear_dead("b", 1, "c");
  bench.pass(1125ms);
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

TEST_F(OldDeathsTest, AVerdictFromAcrossAPartitionCanBeRefutedFirst) {
  bench.hear_dead("c", 1, "d");
  bench.sent();
  for (int copies = 0; copies < 3; ++copies) bench.hear_dead("b", 1, "c");
  EXPECT_TRUE(std::ranges::any_of(bench.sent(), [](const auto& packet) {
    return packet->to == endpoint_of(2) && packet->template first<wire::Suspect>() != nullptr;
  }));
  bench.hear_alive("b", 2, 2);
  bench.live(2s);
  EXPECT_EQ(bench.story(), "dead c");
}

TEST_F(OldDeathsTest, IfItIsNotRefutedItCountsAfterTheChallenge) {
  bench.hear_suspect("d", 1, "b");
  bench.live(1100ms);
  bench.hear_suspect("b", 1, "c");
  bench.hear_dead("b", 1, "c");
  bench.pass(1124ms);
  EXPECT_EQ(bench.belief("b"), "alive/1");
  bench.pass(1ms);
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

TEST_F(OldDeathsTest, AnotherCrashIsNoSignOfAPartition) {
  bench.hear_suspect("d", 1, "c");
  bench.live(300ms);
  bench.hear_dead("d", 1, "c");
  bench.hear_dead("b", 1, "c");
  EXPECT_EQ(bench.belief("b"), "dead/1");
}

TEST_F(OldDeathsTest, ADeathReportedByANewMemberIsApplied) {
  bench.hear_suspect("b", 1, "c");
  bench.hear_alive("b", 2, 2);
  bench.hear_alive("e", 5, 1);
  bench.hear_dead("b", 2, "e");
  EXPECT_EQ(bench.belief("b"), "dead/2");
}

TEST_F(OldDeathsTest, AMemberThatAnswersTheChallengeIsOnlySuspected) {
  bench.hear_dead("c", 1, "d");
  bench.hear_dead("b", 1, "c");
  EXPECT_FALSE(std::ranges::any_of(bench.live(5s), [](const auto& packet) {
    const auto* dead = packet->template first<wire::Dead>();
    return dead != nullptr && dead->node == "b";
  }));
  EXPECT_EQ(bench.story(), "dead c, suspect b");
}

TEST_F(OldDeathsTest, ARemovalFromAnAbsentMemberWaitsButNotALeave) {
  bench.hear_dead("c", 1, "d");
  wire::Dead leave{.incarnation = Incarnation{1}, .node = "b", .from = "b", .removed = 1};
  bench.hear(leave, endpoint_of(3));
  EXPECT_EQ(bench.story(), "dead c");
  leave.removed = 0;
  bench.hear(leave, endpoint_of(3));
  EXPECT_EQ(bench.story(), "leave b");
}

TEST_F(OldDeathsTest, AMemberThatIsGoneWhileItsLeaveWaitsHasNotFailed) {
  bench.hear_dead("c", 1, "d");
  bench.hear(wire::Dead{.incarnation = Incarnation{1}, .node = "b", .from = "b", .removed = 1},
             endpoint_of(3));
  bench.hear_dead("b", 1, "d");
  bench.pass(1125ms);
  EXPECT_EQ(bench.belief("b"), "left/1");
}

TEST_F(OldDeathsTest, AMemberWhoseLeaveWaitsCanReturnAtAnotherAddress) {
  bench.hear_dead("c", 1, "d");
  bench.hear(wire::Dead{.incarnation = Incarnation{1}, .node = "b", .from = "b", .removed = 1},
             endpoint_of(3));
  bench.hear_alive("b", 8, 2);
  EXPECT_EQ(bench.story(), "dead c, leave b, join b");
}

TEST_F(OldDeathsTest, ANamesakeDoesNotCutShortTheTimeToRefute) {
  bench.hear_dead("c", 1, "d");
  bench.hear_dead("b", 1, "c");
  bench.hear_alive("b", 8, 2);
  EXPECT_EQ(bench.belief("b"), "alive/1");
  bench.hear_alive("b", 2, 2);
  bench.live(2s);
  EXPECT_EQ(bench.story(), "dead c, conflict b");
}

TEST_F(OldDeathsTest, TheLeaveOfANamesakeCanBeRefutedFirst) {
  bench.hear_alive("b", 8, 2);
  bench.hear(wire::Dead{.incarnation = Incarnation{2}, .node = "b", .from = "b"}, endpoint_of(8));
  bench.hear_alive("b", 2, 3);
  bench.live(2s);
  EXPECT_EQ(bench.story(), "conflict b");
}

TEST_F(OldDeathsTest, ALateAliveMessageOfANamesakeDoesNotApplyItsLeave) {
  bench.hear_alive("b", 8, 2);
  bench.hear(wire::Dead{.incarnation = Incarnation{2}, .node = "b", .from = "b"}, endpoint_of(8));
  bench.hear_alive("b", 8, 2);
  bench.hear_alive("b", 2, 3);
  bench.live(2s);
  EXPECT_EQ(bench.story(), "conflict b");
}

TEST_F(OldDeathsTest, AProcessAtAnotherAddressInheritsNoHistory) {
  bench.hear_suspect("b", 1, "c");
  bench.pass(1100ms);
  bench.hear_dead("b", 1, "c");
  bench.hear(wire::Dead{.incarnation = Incarnation{1}, .node = "b", .from = "b"}, endpoint_of(2));
  bench.hear_alive("b", 8, 2);
  EXPECT_EQ(bench.belief("b"), "alive/2");
  bench.pass(100ms);
  for (const auto& packet : bench.sent()) {
    const auto* ping = packet->first<wire::Ping>();
    EXPECT_TRUE(ping == nullptr || ping->uptime == 0);
  }
}

TEST_F(OldDeathsTest, OurUptimeIsReportedOnlyOnRequest) {
  for (const bool asked : {false, true}) {
    bench.sent();
    bench.hear(
        wire::Ping{.sequence = SequenceNumber{7}, .uptime = static_cast<std::uint8_t>(asked)});
    EXPECT_EQ(bench.sent().at(0)->first<wire::Ack>()->uptime, asked ? 10'001 : 0);
  }
}

}  // namespace
}  // namespace gossipod::swim::test
