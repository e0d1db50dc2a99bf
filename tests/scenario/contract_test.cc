// The guarantees of docs/delivery.md and docs/state.md under generated schedules. To see why a seed
// fails, run `contract --explain SEED`.
#include <gtest/gtest.h>

#include <cstdint>

#include "contract/checker/json_lines.h"
#include "contract/generator/schedule.h"

namespace gossipod::sim::contract {
namespace {

Report expect_no_violation(std::uint64_t seed) {
  Report report = run(generate(seed)).report;
  for (const Violation& violation : report.violations()) {
    ADD_FAILURE() << "seed " << seed << " violates " << name_of(violation.obligation.check) << ": "
                  << violation.text;
  }
  return report;
}

TEST(Contract, GeneratedSchedulesKeepIt) {
  Report total;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) total.add_counts(expect_no_violation(seed));
  for (std::size_t index = 0; index < check_names.size(); ++index) {
    EXPECT_GT(total[static_cast<Check>(index)].verified, 0U)
        << "no schedule reaches " << check_names.at(index);
  }
}

// Rare situations that the seeds above do not reach.
TEST(Contract, AnEventSentDuringTheLeaveDelayArrives) { expect_no_violation(2116); }
TEST(Contract, APushPullThatWaitedDuringAPauseBringsNothingOld) { expect_no_violation(894); }
TEST(Contract, AJoinThatHangsDelaysNoEventForLong) { expect_no_violation(1459); }
TEST(Contract, ALateAckOfAnEarlierProcessCausesNoNotice) { expect_no_violation(1487); }
TEST(Contract, ASmallMtuIsFoundOverLongRoundTrips) { expect_no_violation(3528); }
TEST(Contract, AProcessThatListsNobodyYetIsRepairedByPeers) { expect_no_violation(2812); }
TEST(Contract, ALateLeaveOfAnEarlierProcessLosesNothing) { expect_no_violation(11438); }
TEST(Contract, AnEventThatFillsAPacketIsNotRunAgain) { expect_no_violation(7195); }
TEST(Contract, ASlowPushPullBringsNothingOld) { expect_no_violation(8896); }
TEST(Contract, OldMessagesThatExpireAtARestartCauseNoNotice) { expect_no_violation(6610); }
TEST(Contract, ALateLeaveDoesNotInterruptACatchUp) { expect_no_violation(18668); }
TEST(Contract, AGapThatOnlyPeersHaveShownCausesNoNotice) { expect_no_violation(15988); }
TEST(Contract, AWriteDoesNotWaitForTheBackoffOfAnEarlierProcess) { expect_no_violation(16463); }
TEST(Contract, WritesDoNotWaitLongAfterASeriesOfLostAcks) { expect_no_violation(11244); }

TEST(Contract, TheSameSeedGivesTheSameHistory) {
  const auto lines = [](std::uint64_t seed) {
    const History history = run(generate(seed)).history;
    return to_json_lines(history.header, history.all());
  };
  EXPECT_EQ(lines(7), lines(7));
  EXPECT_NE(lines(7), lines(8));
}

}  // namespace
}  // namespace gossipod::sim::contract
