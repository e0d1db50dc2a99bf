// RepairPlan: which messages an ack causes to be retransmitted.
#include "swim/multicast/repair_plan.h"

#include <gtest/gtest.h>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

class RepairPlanTest : public testing::Test {
 protected:
  RepairPlanTest() {
    for (int i = 0; i < 10; ++i) window.push({{.payload = as_bytes("abc")}});
  }
  // Returns true if the ack shows that a retransmission was lost.
  bool report(std::uint32_t serial, MessageIndex begin, MessageIndex end) {
    wire::AckFrame ack{.has_offsets = true, .serial = serial, .next = begin, .range_count = 1};
    ack.ranges[0] = {{begin}, {end}};
    const bool failed = plan.settle(ack);
    plan.plan(ack, {8}, false);
    return failed;
  }
  std::size_t retransmit(std::uint32_t serial, MessageIndex floor = 0) {
    std::array<std::uint8_t, 512> out{};
    wire::FrameWriter frame{out, std::nullopt};
    frame.write(wire::DataFrame{});
    return plan.empty() ? 0 : plan.write({}, frame, serial, window, floor);
  }

  SendWindow window;
  RepairPlan plan;
};

TEST_F(RepairPlanTest, RepeatsARetransmissionOnlyAfterAnAckThatCouldHaveSeenIt) {
  report(UINT32_MAX - 1, 2, 4);
  EXPECT_EQ(retransmit(0), 2U);
  EXPECT_FALSE(report(UINT32_MAX, 2, 5));
  EXPECT_EQ(retransmit(1), 1U);
  EXPECT_TRUE(report(1, 2, 5));
  EXPECT_EQ(retransmit(2), 3U);
}

TEST_F(RepairPlanTest, OmitsDroppedAndUnsentMessages) {
  report(1, 0, 100);
  EXPECT_EQ(retransmit(2, 5), 3U);
  EXPECT_TRUE(plan.empty());
}

}  // namespace
}  // namespace gossipod::swim
