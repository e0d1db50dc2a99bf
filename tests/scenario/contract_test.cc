// The guarantees of docs/delivery.md and docs/state.md under generated schedules. To see why a seed
// fails, run `contract --explain SEED`.
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <string>

#include "contract/checker/json_lines.h"
#include "contract/generator/schedule.h"

namespace gossipod::sim::contract {
namespace {

Report expect_no_violation(std::uint64_t seed, Variant variant = Variant::udp) {
  Report report = run(generate(seed, variant)).report;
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

TEST(Contract, SchedulesWithPacketConnectionsKeepIt) {
  for (const Variant variant : {Variant::fallback, Variant::tcp, Variant::migration}) {
    SCOPED_TRACE(variant_names.at(static_cast<std::size_t>(variant)));
    const std::uint64_t last = variant == Variant::migration ? 15 : 50;
    for (std::uint64_t seed = 1; seed <= last; ++seed) expect_no_violation(seed, variant);
  }
}

TEST(Contract, AMemberThatRestartsBehindASilentProxyGetsStateAtOnce) {
  for (const std::uint64_t seed : {45U, 64U}) expect_no_violation(seed, Variant::migration);
}

TEST(Contract, AQueryThatWaitedForAConnectionToAPausedMemberExpires) {
  for (const std::uint64_t seed : {461U, 1118U}) expect_no_violation(seed, Variant::tcp);
}

TEST(Contract, AQuestionThatAProxyIgnoresDoesNotDelayTheFallback) {
  expect_no_violation(565, Variant::fallback);
}

TEST(Contract, AQuestionThatWaitedForAPausedMemberDoesNotDelayTheFallback) {
  expect_no_violation(296, Variant::fallback);
}

TEST(Contract, ARestartedMemberAtOnceFetchesTheMapOfOneThatPullsFromIt) {
  expect_no_violation(259, Variant::migration);
}

// Rare situations that the seeds above do not reach. A change to the generator must keep these
// schedules, which the checksum of their description shows.
struct RareSchedule {
  std::uint64_t seed;
  std::uint32_t checksum;
  const char* name;
};
constexpr auto rare_schedules = std::to_array<RareSchedule>({
    {2116, 0x0846015b, "AnEventSentDuringTheLeaveDelayArrives"},
    {894, 0x76247eb5, "APushPullThatWaitedDuringAPauseBringsNothingOld"},
    {1459, 0x0abdfb8a, "AJoinThatHangsDelaysNoEventForLong"},
    {1487, 0x60bf4087, "ALateAckOfAnEarlierProcessCausesNoNotice"},
    {3528, 0x4566a36b, "ASmallMtuIsFoundOverLongRoundTrips"},
    {2812, 0xd5d0e4d5, "AProcessThatListsNobodyYetIsRepairedByPeers"},
    {11438, 0x8700864b, "ALateLeaveOfAnEarlierProcessLosesNothing"},
    {7195, 0xb0c9e08e, "AnEventThatFillsAPacketIsNotRunAgain"},
    {8896, 0x99c2f382, "ASlowPushPullBringsNothingOld"},
    {6610, 0x0fe22f01, "OldMessagesThatExpireAtARestartCauseNoNotice"},
    {18668, 0x9dd6fbff, "ALateLeaveDoesNotInterruptACatchUp"},
    {15988, 0x446b70be, "AGapThatOnlyPeersHaveShownCausesNoNotice"},
    {16463, 0xfe69f490, "AWriteDoesNotWaitForTheBackoffOfAnEarlierProcess"},
    {11244, 0x3eac1f91, "WritesDoNotWaitLongAfterASeriesOfLostAcks"},
    {2931, 0x29124a6d, "AGossipedCopyDoesNotOvertakeItsBatch"},
    {13967, 0xe7b0bde0, "ALeaveWaitsForAMemberThatHasJustJoined"},
    {4901, 0x46c536f6, "AGapFromBeforeARestartCausesNoNotice"},
    {18701, 0x8a2b3ec3, "APullHasTheTimeoutForItsConnectAndForItsTransfer"},
    {1736, 0x08fc2978, "AnEventThatOnlyGossipHadCarriedIsNotLost"},
    {2401, 0xd119699b, "AMemberThatTheSenderNeverListedReportsItsMessage"},
    {3491, 0x223c29bd, "AMemberWithOnlyAGossipedCopyReportsIt"},
    {4591, 0x8628eea3, "MissedNamesTheSenderAfterItsAddressIsReused"},
    {15776, 0x74ed2cd5, "MissedDoesNotNameAnotherUserOfTheAddress"},
    {76293, 0x2ad7d639, "APullFromBeforeADeathDoesNotDelayTheNextOne"},
    {15405, 0x8c397356, "AMergeThatCancelsAPullKeepsItsOwnExchange"},
    {13861, 0x1cc2bc1f, "ADeathLearnedByGossipDoesNotCompleteALeaveThatIsCutOff"},
    {19702, 0x837d72bd, "ARefutationInThePacketThatEndsALeaveCounts"},
    {1044, 0xe7e8bbac, "ALeaveWaitsForItsTimeoutForAMemberWithoutMulticast"},
    {4489, 0x25e40e13, "EarlierMessagesToAMemberWithoutMulticastDoNotShortenALeave"},
    {17292, 0x6c6c5eb5, "ANarrowedPathIsNotMistakenForAPolicer"},
});

class RareSchedules : public testing::TestWithParam<RareSchedule> {};
INSTANTIATE_TEST_SUITE_P(Contract, RareSchedules, testing::ValuesIn(rare_schedules),
                         [](const auto& one) { return std::string{one.param.name}; });

TEST_P(RareSchedules, KeepIt) {
  std::uint32_t sum = 0;
  for (const char letter : describe(generate(GetParam().seed))) {
    sum = sum * 31 + static_cast<std::uint8_t>(letter);
  }
  ASSERT_EQ(sum, GetParam().checksum) << "the seed now gives another schedule";
  expect_no_violation(GetParam().seed);
  expect_no_violation(GetParam().seed, Variant::no_fallback);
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
