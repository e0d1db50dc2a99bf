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

// Rare situations that the seeds above do not reach. A change to the generator must keep these
// schedules, which the checksum of their description shows.
void expect_no_violation(std::uint64_t seed, std::uint32_t checksum) {
  std::uint32_t sum = 0;
  for (const char letter : describe(generate(seed)))
    sum = sum * 31 + static_cast<std::uint8_t>(letter);
  ASSERT_EQ(sum, checksum) << "seed " << seed << " now gives another schedule";
  expect_no_violation(seed);
}

TEST(Contract, AnEventSentDuringTheLeaveDelayArrives) { expect_no_violation(2116, 0x0846015b); }
TEST(Contract, APushPullThatWaitedDuringAPauseBringsNothingOld) {
  expect_no_violation(894, 0x76247eb5);
}
TEST(Contract, AJoinThatHangsDelaysNoEventForLong) { expect_no_violation(1459, 0x0abdfb8a); }
TEST(Contract, ALateAckOfAnEarlierProcessCausesNoNotice) { expect_no_violation(1487, 0x60bf4087); }
TEST(Contract, ASmallMtuIsFoundOverLongRoundTrips) { expect_no_violation(3528, 0x4566a36b); }
TEST(Contract, AProcessThatListsNobodyYetIsRepairedByPeers) {
  expect_no_violation(2812, 0xd5d0e4d5);
}
TEST(Contract, ALateLeaveOfAnEarlierProcessLosesNothing) { expect_no_violation(11438, 0x8700864b); }
TEST(Contract, AnEventThatFillsAPacketIsNotRunAgain) { expect_no_violation(7195, 0xb0c9e08e); }
TEST(Contract, ASlowPushPullBringsNothingOld) { expect_no_violation(8896, 0x99c2f382); }
TEST(Contract, OldMessagesThatExpireAtARestartCauseNoNotice) {
  expect_no_violation(6610, 0x0fe22f01);
}
TEST(Contract, ALateLeaveDoesNotInterruptACatchUp) { expect_no_violation(18668, 0x9dd6fbff); }
TEST(Contract, AGapThatOnlyPeersHaveShownCausesNoNotice) { expect_no_violation(15988, 0x446b70be); }
TEST(Contract, AWriteDoesNotWaitForTheBackoffOfAnEarlierProcess) {
  expect_no_violation(16463, 0xfe69f490);
}
TEST(Contract, WritesDoNotWaitLongAfterASeriesOfLostAcks) {
  expect_no_violation(11244, 0x3eac1f91);
}
TEST(Contract, AGossipedCopyDoesNotOvertakeItsBatch) { expect_no_violation(2931, 0x29124a6d); }
TEST(Contract, ALeaveWaitsForAMemberThatHasJustJoined) { expect_no_violation(13967, 0xe7b0bde0); }
TEST(Contract, AGapFromBeforeARestartCausesNoNotice) { expect_no_violation(4901, 0x46c536f6); }
TEST(Contract, APullHasTheTimeoutForItsConnectAndForItsTransfer) {
  expect_no_violation(18701, 0x8a2b3ec3);
}
TEST(Contract, APushPullBringsAnEventThatOnlyGossipHadCarried) {
  expect_no_violation(1736, 0x08fc2978);
}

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
