// The delivery contract of docs/delivery.md for broadcasts, in virtual time.
#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "delivery.h"
#include "swim/gossip/broadcast_number.h"
#include "swim/multicast/session_number.h"
#include "wire/message_id.h"
#include "wire/packet_builder.h"
#include "world.h"

namespace gossipod::sim {
namespace {

TEST_F(Delivery, MoreBroadcastsThanGossipCanDeduplicate) {
  start({.members = 3});
  send_at_rate(250, 20s, 1);
  world->run_for(1s);
  expect_exactly_once();
}

TEST_F(Delivery, TwoThousandPerSecondAmongTen) {
  start({.members = 10});
  expect_efficient_at(2'000, 3s);
}

TEST_F(Delivery, TwentyThousandPerSecondAmongTen) {
  start({.members = 10});
  expect_efficient_at(20'000, 1s);
}

TEST_F(Delivery, AThousandPerSecondAmongFiftyWithLoss) {
  start({.members = 50});
  world->set_weather({.loss_per_thousand = 50});
  expect_efficient_at(1'000, 3s);
}

TEST_F(Delivery, SurvivesHeavyLossDuplicationAndReordering) {
  start({.members = 6});
  world->set_weather(
      {.latency_max = 30ms, .loss_per_thousand = 300, .duplicate_per_thousand = 200});
  send_at_rate(1'000, 3s, 6);
  world->run_for(20s);
  expect_exactly_once();
  EXPECT_GT(total(Counter::broadcasts_retransmitted), 0U);
}

TEST_F(Delivery, KeepsUpOverLongRoundTrips) {
  start({.members = 5, .network = NetworkType::wan});
  world->set_weather({.latency_min = 100ms, .latency_max = 101ms, .loss_per_thousand = 10});
  send_at_rate(2'000, 5s, 5);
  world->run_for(3s);
  expect_exactly_once();
}

TEST_F(Delivery, AdaptsWhenTheRoundTripTimeJumps) {
  start({.members = 3, .network = NetworkType::wan});
  send_at_rate(100, 1s, 1);
  world->set_weather({.latency_min = 900ms, .latency_max = 1s});
  const std::uint64_t before = world->counter(0, Counter::packets_sent);
  send_at_rate(10, 60s, 1);
  world->run_for(5s);
  expect_exactly_once();
  EXPECT_LE(world->counter(0, Counter::packets_sent) - before, 2U * 700);
}

TEST_F(Delivery, ABroadcastReaches137MembersWithinTwoMilliseconds) {
  start({.members = 137});
  for (std::size_t sender = 0; sender < 5; ++sender) {
    ASSERT_TRUE(send(sender));
    world->run_for(2ms);
    expect_exactly_once();
  }
}

TEST_F(Delivery, TheLargestBroadcastArrivesInFragmentsUnderLoss) {
  start({.members = 4});
  world->set_weather({.loss_per_thousand = 200});
  for (int i = 0; i < 200; ++i) ASSERT_TRUE(send(0, limits::packet_bytes - limits::crc_bytes - 39));
  world->run_for(20s);
  expect_exactly_once();
}

TEST_F(Delivery, ARelayBypassesABrokenLinkInEitherDirection) {
  for (const bool forward : {true, false}) {
    start({.members = 4});
    world->cut(forward ? 0 : 3, forward ? 3 : 0);
    send_at_rate(2'000, 5s, 1);
    world->run_for(500ms);
    expect_exactly_once();
  }
}

TEST_F(Delivery, ReceiversCompleteTheMessagesOfACrashedSender) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    start({.members = 20}, seed);
    ASSERT_TRUE(send(0));
    world->run_for(1s);
    for (std::size_t member = 2; member < 20; ++member) {
      world->cut(0, member);
      world->cut(1, member);
    }
    for (int i = 0; i < 10; ++i) ASSERT_TRUE(send(0, 1'350));
    ASSERT_TRUE(world->until([&] { return lacking(1) == 0; }, 500ms));
    ASSERT_EQ(lacking(2), 10U);
    world->kill(0);
    world->heal();
    world->run_for(10s);
    expect_exactly_once();
  }
}

TEST_F(Delivery, AMemberCatchesUpAfterAShortPartition) {
  start({.members = 5});
  world->split(4);
  send_at_rate(100, 15s, 4);
  ASSERT_EQ(world->sees(0, 4), MemberState::dead);
  world->heal();
  ASSERT_TRUE(world->until([&] { return world->settled(); }, 12s));
  world->run_for(2s);
  expect_exactly_once();
}

TEST_F(Delivery, AMemberCatchesUpIfTheSenderCrashedDuringItsOutage) {
  for (const Duration outage : {Duration{6s}, Duration{10s}, Duration{20s}}) {
    start({.members = 5});
    world->split(4);
    send_at_rate(100, 1s, 1);
    world->kill(0);
    world->run_for(outage);
    world->heal();
    world->run_for(20s);
    expect_exactly_once();
  }
}

// The others have freed the messages by then, so it can only be told.
TEST_F(Delivery, AMemberIsNotifiedOfWhatItMissedFromASenderThatIsGone) {
  for (const bool knows_sender : {true, false}) {
    for (const bool restarts : {true, false}) {
      SCOPED_TRACE(testing::Message() << knows_sender << restarts);
      start({.members = 5});
      ASSERT_TRUE(!knows_sender || send(0));
      world->run_for(1s);
      world->split(4);
      send_at_rate(10, 10s, 1);
      world->kill(0);
      world->run_for(2s);
      if (restarts) {
        world->start(0);
        world->join(0, 1);
      }
      world->run_for(2min);
      world->heal();
      world->run_for(20min);
      EXPECT_EQ(lacking(4), 100U);
      EXPECT_EQ(reported_by(4), 100U);
      EXPECT_EQ(world->missed().size(), 1U);
      const std::uint64_t before = world->counter(1, Counter::packets_sent);
      world->run_for(10min);
      EXPECT_LE(world->counter(1, Counter::packets_sent) - before, 2U * 610);
    }
  }
}

TEST_F(Delivery, AMemberIsNotifiedOfWhatItMissedInALongPartition) {
  start({.members = 5});
  world->split(4);
  send_at_rate(10, 10s, 4);
  world->run_for(5min);
  world->heal();
  ASSERT_TRUE(world->until([&] { return world->settled(); }, 5min));
  world->run_for(5s);
  EXPECT_EQ(lacking(4), 100U);
  EXPECT_EQ(reported_by(4), 100U);
  EXPECT_EQ(world->counter(4, Counter::broadcasts_missed), 100U);
}

TEST_F(Delivery, AMemberThatFailedBeforeTheFirstBroadcastIsNotifiedToo) {
  for (const Duration outage : {Duration{15s}, Duration{5min}}) {  // the second is reaped
    start({.members = 5});
    world->split(4);
    world->run_for(outage);
    ASSERT_TRUE(send(0));
    world->run_for(1min);
    world->heal();
    ASSERT_TRUE(world->until([&] { return world->settled(); }, 5min));
    world->run_for(5s);
    EXPECT_EQ(reported_by(4), 1U);
  }
}

TEST_F(Delivery, AMemberIsNotifiedOfWhatItMissedFromASenderThatNeverListedIt) {
  for (const bool sender_ends : {false, true}) {
    start({.members = 5});
    world->split(4);
    world->run_for(1min);
    world->kill(0);
    world->start(0);
    world->join(0, 1);
    world->run_for(1s);
    send_at_rate(10, 1s, 1);
    world->run_for(1min);
    if (sender_ends) world->kill(0);
    world->heal();
    ASSERT_TRUE(world->until([&] { return world->settled(); }, 5min));
    world->run_for(sender_ends ? 2min : 5s);
    EXPECT_EQ(reported_by(4), 10U) << sender_ends;
    EXPECT_EQ(world->missed().size(), 1U);
  }
}

// The sender has reported that all members of its own group have the first ten.
TEST_F(Delivery, AMergedGroupThatGetsTheLastMessagesOfACrashedSenderIsNotifiedOfTheOthers) {
  start_two_pairs(4);
  send_at_rate(10, 1s, 1);
  world->run_for(1s);
  send_at_rate(1'000, 10ms, 1);
  world->kill(0);
  world->run_for(1s);
  world->join(2, 1);
  world->run_for(2min);
  for (const std::size_t member : {2U, 3U}) {
    EXPECT_GE(lacking(member), 10U);
    EXPECT_LT(lacking(member), 20U);
    EXPECT_EQ(reported_by(member), lacking(member));
  }
  EXPECT_EQ(reported_by(1), 0U);
}

TEST_F(Delivery, OnlyAMemberThatKnewOthersIsNotifiedOfMessagesBeforeItsJoin) {
  start_two_pairs(5);
  send_at_rate(10, 1s, 1);
  world->run_for(1min);
  world->join(2, 0);
  world->join(4, 0);
  world->run_for(20min);
  EXPECT_EQ(reported_by(2), 10U);
  EXPECT_EQ(reported_by(3), 10U);
  EXPECT_EQ(world->missed().size(), 2U);
}

TEST_F(Delivery, AMemberIsNotifiedOfASenderThatCameAndWentWhileItWasSuspect) {
  world = std::make_unique<World>(1, WorldOptions{.members = 4});
  for (std::size_t member = 0; member < 3; ++member) world->start(member);
  for (std::size_t member = 1; member < 3; ++member) world->join(member, 0);
  world->run_for(10s);
  world->hold(2);
  ASSERT_TRUE(world->until([&] { return world->everyone_sees(2, MemberState::suspect); }, 10s));
  world->start(3);
  world->join(3, 0);
  world->run_for(10ms);
  ASSERT_TRUE(send(3));
  world->run_for(400ms);
  ASSERT_FALSE(world->sees(3, 2));
  world->kill(3);
  ASSERT_TRUE(world->everyone_sees(2, MemberState::suspect));
  world->release(2);
  world->run_for(2min);
  EXPECT_EQ(lacking(2), 1U);
  EXPECT_EQ(reported_by(2), 1U);
}

TEST_F(Delivery, AProcessThatJoinsLongAfterItsStartGetsNoNotice) {
  for (const bool sender_ends : {false, true}) {
    start({.members = 5});
    if (sender_ends) world->kill(3);  // so that the receivers send notices
    ASSERT_TRUE(send(0));
    world->leave(4);
    world->run_for(3s);
    world->kill(4);
    world->start(4);
    world->run_for(1s);
    ASSERT_TRUE(send(0));
    world->run_for(7s);
    if (sender_ends) world->kill(0);
    world->join(4, 1);
    world->run_for(5min);
    EXPECT_TRUE(world->missed().empty()) << sender_ends;
  }
}

TEST_F(Delivery, AMemberThatOnlyTcpKeptAliveIsNotifiedOfWhatItMissed) {
  start_without_fallback(3);
  world->deafen(2);
  ASSERT_TRUE(send(0));
  world->run_for(10min);
  world->heal();
  world->run_for(6min);
  EXPECT_EQ(reported_by(2), 1U);
}

TEST_F(Delivery, ARestartedMemberGetsOnlyNewMessagesAndNoNotice) {
  start({.members = 3});
  ASSERT_TRUE(send(0));
  world->kill(2);
  send_at_rate(10, 40s, 1);
  world->forget_received();
  world->start(2);
  world->join(2, 1);
  ASSERT_TRUE(send(0));  // before the sender knows of the restart
  world->run_for(5s);
  EXPECT_EQ(lacking(2), senders.size() - 1);
  EXPECT_TRUE(world->missed().empty());
}

TEST_F(Delivery, AnUnresponsiveMemberHoldsUpASenderOnlyBriefly) {
  start_without_fallback(3);
  ASSERT_TRUE(send(0));
  world->run_for(1s);
  world->deafen(2);  // TCP pings keep it alive
  const TimePoint began = world->now();
  while (send(0, 1'000)) world->run_for(200us);
  EXPECT_LE(senders.size() * 1'000, limits::multicast_window_bytes);
  ASSERT_TRUE(world->until([&] { return send(0, 1'000); }, 10s));
  EXPECT_LE(world->now() - began, 7s);
  for (int i = 0; i < 2'000; ++i, world->run_for(1ms)) ASSERT_TRUE(send(0, 1'000));
  world->heal();
  world->run_for(25s);
  EXPECT_EQ(lacking(1), 0U);
  EXPECT_GT(lacking(2), 0U);
  EXPECT_EQ(reported_by(2), lacking(2));
}

TEST_F(Delivery, TheBandwidthBudgetLimitsTheTrafficAndNothingAcceptedIsLost) {
  constexpr std::uint32_t budget = 100'000;
  start({.members = 5,
         .configure = [](std::size_t, Config& config) { config.broadcast_bandwidth = budget; }});
  const std::uint64_t before = world->counter(0, Counter::packets_sent_bytes);
  for (int i = 0; i < 10'000; ++i, world->run_for(1ms)) send(0);
  EXPECT_LE(world->counter(0, Counter::packets_sent_bytes) - before, budget * 105 / 10);
  EXPECT_GE(senders.size() * 4 * 100, budget * 9);
  EXPECT_EQ(world->counter(0, Counter::broadcasts_refused), 10'000 - senders.size());
  world->run_for(3s);
  expect_exactly_once();
}

TEST_F(Delivery, ACrashIsDetectedQuicklyUnderLoad) {
  start({.members = 10});
  send_at_rate(5'000, 500ms, 9);
  world->kill(9);
  send_at_rate(5'000, 500ms, 9);
  EXPECT_TRUE(world->gone_everywhere(9));
  EXPECT_EQ(world->false_positives(), 0U);
}

TEST_F(Delivery, MembersWithoutMulticastGetGossipAndAreNotFlooded) {
  start({.members = 8, .configure = [](std::size_t member, Config& config) {
           config.eager_gossip = member < 6;
         }});
  send_at_rate(5, 10s, 6);
  world->run_for(10s);
  expect_exactly_once();

  const std::uint64_t before = world->counter(7, Counter::packets_received);
  send_at_rate(2'000, 5s, 6);
  // The other seven send three gossip packets per 200 ms each, which could all go to this member.
  EXPECT_LE(world->counter(7, Counter::packets_received) - before, 5U * 7 * 15);
  world->run_for(3min);  // copies keep circulating
  for (std::size_t member = 0; member < 6; ++member) EXPECT_EQ(lacking(member), 0U);
}

TEST_F(Delivery, AMemberWithoutMulticastNeverMakesASenderBusy) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           config.eager_gossip = member < 2;
         }});
  send_at_rate(10, 1s, 1);
  for (int i = 0; i < 10'000; ++i, world->run_for(200us)) ASSERT_TRUE(send(0, 1'000));
}

TEST_F(Delivery, ARestartedMemberIgnoresOldGossipForAMemberWithoutMulticast) {
  start({.members = 4, .configure = [](std::size_t member, Config& config) {
           config.eager_gossip = member < 3;
         }});
  send_at_rate(1'000, 3s, 1);
  world->run_for(100ms);
  ASSERT_EQ(lacking(1), 0U);
  for (const std::size_t member : {1U, 3U}) {
    world->kill(member);
    world->start(member);
    world->join(member, 2);
  }
  world->forget_received();
  world->run_for(2min);
  EXPECT_EQ(lacking(1), senders.size());
  EXPECT_EQ(lacking(3), senders.size());
}

TEST_F(Delivery, AMemberHasEverythingFiveSecondsAfterAnOutage) {
  for (const bool only_udp : {true, false}) {
    for (const Duration outage : {12s, 17s, 23s, 29s}) {
      SCOPED_TRACE(testing::Message() << only_udp << " " << outage / 1s);
      only_udp ? start_without_fallback(4) : start({.members = 4});
      send_at_rate(10, 1s, 4);
      if (only_udp) {
        world->deafen(3);
      } else {
        world->split(2);
      }
      send_at_rate(400, outage, 4);
      world->heal();
      world->run_for(5s);
      expect_exactly_once();
    }
  }
}

TEST_F(Delivery, AGatewayCarriesTheMessagesOfAMemberWithNoOtherRoute) {
  for (const std::size_t members : {14U, 50U}) {
    start_without_fallback(members);
    for (std::size_t other = 2; other < members; ++other) {
      world->loop().cut_datagrams(world->address_of(0), world->address_of(other));
      world->loop().cut_datagrams(world->address_of(other), world->address_of(0));
    }
    send_at_rate(10, 30s, members);
    world->run_for(1s);
    expect_exactly_once();
  }
}

// The acks of the frames that have waited in its socket suggest a long round trip.
TEST_F(Delivery, AGatewayIsFoundInTimeAfterAPause) {
  for (std::size_t gateway = 2; gateway < 8; ++gateway) {
    start_without_fallback(8);
    world->hold(1);
    send_at_rate(10, 2s, 1);
    world->deafen(1);
    send_at_rate(10, 2s, 1);
    world->heal();
    for (std::size_t other = 0; other < 8; ++other) {
      if (other == 1 || other == gateway) continue;
      world->loop().cut_datagrams(world->address_of(other), world->address_of(1));
    }
    world->release(1);
    world->run_for(5s);
    expect_exactly_once();
  }
}

TEST_F(Delivery, ARelayWithSmallerPacketsCarriesEverything) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           if (member == 1) config.packet_bytes = limits::packet_bytes_min;
         }});
  world->cut(0, 2);
  for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(send(0, i % 100 == 0 ? 1'350 : 100));
  world->run_for(2s);
  expect_exactly_once();
}

TEST_F(Delivery, TheBandwidthOfARelayDoesNotLimitWhatItForwards) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           if (member == 1) config.broadcast_bandwidth = 4096;
         }});
  world->cut(0, 2);
  for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(send(0, 1'000));
  ASSERT_TRUE(send(1));
  world->run_for(2s);
  expect_exactly_once();
}

TEST_F(Delivery, HeavyLossIsNotMistakenForAPathThatDropsLargeDatagrams) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    start({.members = 2}, seed);
    world->set_weather({.latency_min = 25ms, .latency_max = 25ms, .loss_per_thousand = 350});
    for (int i = 0; i < 7'000; ++i) ASSERT_TRUE(send(0, 1'000));
    world->run_for(30s + 6s);  // guarantee 1, and the backlog at 48 packets per round trip
    expect_exactly_once();
  }
}

TEST_F(Delivery, EverythingCrossesAPathThatDropsLargeDatagrams) {
  for (const std::size_t bytes : {1'280U, 512U}) {
    start({.members = 3});
    world->limit_datagrams(1, bytes);
    for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(send(0, i % 100 == 0 ? 1'350 : 100));
    world->run_for(2s);
    expect_exactly_once();
  }
}

TEST_F(Delivery, MessagesOfManyFragmentsCrossSuchAPath) {
  for (const std::size_t bytes : {1'280U, 512U}) {
    start_with_packets_of(65'000, 2);
    world->limit_datagrams(1, bytes);
    const std::uint64_t before = world->counter(0, Counter::packets_sent_bytes);
    for (int i = 0; i < 100; ++i) ASSERT_TRUE(send(0, i % 2 == 0 ? 60'000 : 300));
    world->run_for(5s);
    expect_exactly_once();
    EXPECT_LE(world->counter(0, Counter::packets_sent_bytes) - before, 30'000'000U);
  }
}

TEST_F(Delivery, FramesThatSuchAPathDropsDoNotUseUpALowBandwidth) {
  struct Case {
    std::uint32_t packet_bytes, bandwidth, size, count;
  };
  for (const Case one : {Case{65'000, 70'000, 60'000, 20}, Case{65'000, 20'000, 60'000, 1},
                         Case{65'000, 300'000, 60'000, 100}, Case{1'400, 5'000, 1'000, 100}}) {
    SCOPED_TRACE(one.bandwidth);
    start({.members = 2, .configure = [one](std::size_t, Config& config) {
             config.packet_bytes = one.packet_bytes;
             config.broadcast_bandwidth = one.bandwidth;
           }});
    world->limit_datagrams(1, 512);
    // Headers add a quarter on this path.
    const TimePoint due = world->now() + 5s + 1'250ms * one.size * one.count / one.bandwidth;
    for (; senders.size() < one.count; world->run_for(10ms)) send(0, one.size);
    world->run_for(due - world->now());
    expect_exactly_once();
  }
}

TEST_F(Delivery, MessagesOfManyFragmentsCrossSuchAPathWithLoss) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const std::size_t size = seed % 2 == 0 ? 60'000 : 9'000;
    start_with_packets_of(65'000, 2, seed);
    world->limit_datagrams(1, 512);
    world->set_weather({.latency_min = 25ms, .latency_max = 25ms, .loss_per_thousand = 300});
    while (senders.size() * size < 3'600'000) ASSERT_TRUE(send(0, size));
    world->run_for(30s + 9s);  // and the backlog, at 48 packets per round trip
    expect_exactly_once();
  }
}

TEST_F(Delivery, FragmentsCountAsProgressForALeave) {
  for (const std::size_t bytes : {65'536U, 512U}) {
    start({.members = 4, .configure = [](std::size_t, Config& config) {
             config.packet_bytes = 65'000;
             config.broadcast_bandwidth = 4096;
           }});
    world->limit_datagrams(0, bytes);
    ASSERT_TRUE(send(0, 60'000));
    const auto leave = world->leave(0);
    ASSERT_TRUE(world->until([&] { return world->outcome(leave).has_value(); }, 3min));
    EXPECT_TRUE(world->outcome(leave).value_or(Error{}));
    expect_exactly_once();
  }
}

TEST_F(Delivery, ASenderThatKeepsRunningAfterItsLeaveStillDelivers) {
  for (const Duration delay : {Duration{0s}, Duration{10s}, Duration{20min}}) {
    for (const Duration outage : {0s, 25s}) {
      for (const int earlier_messages : {0, 1}) {
        SCOPED_TRACE(testing::Message() << delay / 1s << " s after the leave, outage of "
                                        << outage / 1s << " s, " << earlier_messages << " earlier");
        start({.members = 3});
        for (int i = 0; i < earlier_messages; ++i) ASSERT_TRUE(send(0));
        const swim::OperationId leave = world->leave(0);
        ASSERT_TRUE(world->until([&] { return world->outcome(leave).has_value(); }, 5s));
        world->run_for(delay);
        world->cut(0, 2);
        world->cut(1, 2);
        for (int i = 0; i < 500; ++i) ASSERT_TRUE(send(0));
        world->run_for(outage);
        world->heal();
        world->run_for(5s);
        expect_exactly_once();
      }
    }
  }
}

TEST_F(Delivery, AMemberWithoutMulticastBehindSuchAPathDoesNotDelayALeave) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           config.eager_gossip = member < 2;
         }});
  world->limit_datagrams(0, 1'280);
  for (int i = 0; i < 1'000; ++i) ASSERT_TRUE(send(0));
  const auto leave = world->leave(0);
  world->run_for(2s);
  EXPECT_TRUE(world->outcome(leave).value_or(Error{}));
  EXPECT_EQ(lacking(1), 0U);
}

TEST_F(Delivery, AMemberWithoutUdpThatJoinsAfterTheLastMessageDoesNotFailALeave) {
  world = std::make_unique<World>(1, WorldOptions{.members = 3});
  for (std::size_t member = 0; member < 3; ++member) world->start(member);
  world->join(1, 0);
  world->run_for(1s);
  ASSERT_TRUE(send(0));
  world->run_for(12s);
  world->deafen(2);
  world->mute(2);
  world->join(2, 0);
  world->run_for(2s);
  ASSERT_EQ(world->sees(0, 2), MemberState::alive);
  const auto leave = world->leave(0);
  world->run_for(2s);
  EXPECT_TRUE(world->outcome(leave).value_or(Error{}));
}

TEST_F(Delivery, ARestartedProcessThatListsNobodyPassesMessagesOn) {
  start({.members = 3,
         .configure = [](std::size_t, Config& config) { config.push_pull_interval = 0s; }});
  // With so many changes, member 2 cannot tell from a digest that it is unknown.
  for (const std::string_view metadata : {"a", "b"}) world->set_metadata(2, metadata);
  world->run_for(5s);
  ASSERT_TRUE(send(0));
  world->run_for(1s);
  world->kill(1);
  world->start(1);
  // Each gets one of two messages.
  for (const std::size_t deaf : {2U, 1U}) {
    world->cut(0, deaf);
    for (const std::size_t member : {1U, 2U}) world->cut(member, 0);
    ASSERT_TRUE(send(0));
    world->run_for(10ms);
    world->heal();
  }
  world->kill(0);
  world->loop().cut_streams(World::endpoint_of(1),
                            World::endpoint_of(2));  // so that it cannot join
  world->run_for(10s);
  ASSERT_FALSE(world->sees(1, 2));
  EXPECT_EQ(lacking(2), 0U);
}

TEST_F(Delivery, TheLastMessagesAreKeptForASilentMemberThatMayBeBack) {
  start_without_fallback(3);
  send_at_rate(1, 3s, 1);
  world->deafen(2);
  send_at_rate(1, 7s, 1);  // after 10 s the sender would gossip too
  ASSERT_TRUE(send(0));
  world->run_for(500ms);
  world->kill(0);
  world->heal();
  world->run_for(30s);
  EXPECT_TRUE(std::ranges::any_of(world->received(), [](const Received& one) {
    return one.by == 2 && one.data.starts_with("10 ");
  }));
}

TEST_F(Delivery, AMemberThatDoesNotRelayStillReportsWhatOthersLack) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           config.relay_broadcasts = member != 1;
         }});
  world->cut(0, 2);
  send_at_rate(5, 1s, 1);
  world->kill(0);
  world->run_for(2min);
  EXPECT_EQ(lacking(1), 0U);
  EXPECT_EQ(lacking(2), 5U);
  EXPECT_EQ(reported_by(2), 5U);
}

// A gossiped copy of the first message of a session, with the payload "0".
std::vector<std::uint8_t> gossiped_copy(std::uint64_t session, const swim::Provenance& provenance) {
  std::vector<std::uint8_t> datagram(200);
  wire::PacketBuilder packet{datagram};
  EXPECT_TRUE(packet.add(swim::mark_of(swim::GossipNumber::of(session, 0), false, {}, provenance)));
  EXPECT_TRUE(packet.add(wire::User{as_bytes("0")}));
  datagram.resize(packet.finish());
  return datagram;
}

TEST_F(Delivery, AMemberThatHasOnlyTheGossipedCopyReportsIt) {
  start_without_fallback(3);
  world->deafen(2);
  const std::uint64_t session = swim::session_number(rng.next(), World::name_of(0));
  const std::string id = wire::encode_message_id({session, 0, world->address_of(0)});
  world->say(0, 1, gossiped_copy(session, {TimePoint{}, id}));
  senders.push_back(0);
  world->kill(0);
  world->run_for(2min);
  world->heal();
  world->run_for(2min);
  EXPECT_EQ(lacking(1), 0U);
  EXPECT_EQ(lacking(2), 1U);
  EXPECT_EQ(reported_by(2), 1U);
}

// An older release drops the age and the ID, and a full packet has no room for the ID.
TEST_F(Delivery, AGossipedCopyWithoutAnIdIsLeftToMulticast) {
  start({.members = 3, .configure = [](std::size_t member, Config& config) {
           config.eager_gossip = member < 2;
         }});
  for (const swim::Provenance& provenance : {swim::Provenance{}, swim::Provenance{TimePoint{}}}) {
    const auto copy = gossiped_copy(swim::session_number(rng.next(), "gone"), provenance);
    for (const std::size_t member : {1U, 2U}) world->say(0, member, copy);
  }
  world->run_for(10s);
  ASSERT_EQ(world->received().size(), 2U);
  for (const Received& one : world->received()) EXPECT_EQ(one.by, 2U);
}

TEST_F(Delivery, AGossipedCopyOfAnOlderReleaseIsDeliveredWithoutItsSession) {
  start({.members = 3});
  world->say(0, 1, gossiped_copy(0x1234'5678'9abc'def0, {}));
  senders.push_back(0);
  world->run_for(10s);
  for (const std::size_t member : {1U, 2U}) EXPECT_EQ(lacking(member), 0U);
}

// The others never see the sender absent.
TEST_F(Delivery, AMemberIsNotifiedOfWhatItMissedFromASenderThatRestartedAtOnce) {
  start_without_fallback(5);
  world->deafen(4);
  send_at_rate(10, 10s, 1);
  world->kill(0);
  world->start(0);
  world->join(0, 1);
  world->run_for(5min);
  world->heal();
  world->run_for(2min);
  EXPECT_EQ(lacking(4), 100U);
  EXPECT_EQ(reported_by(4), 100U);
}

// The peer has skipped them itself, as a newcomer does. It is of this release or of an older one.
TEST_F(Delivery, APeerThatDoesNotKnowTheAgeOfMessagesDoesNotMakeAMemberGiveUp) {
  start({.members = 3});
  world->kill(0);
  using enum wire::Coverage;
  offer_as_peer({.coverage = incomplete, .sent = 5});
  offer_as_peer({.coverage = incomplete, .floor = 5, .sent = 5, .lost_age_ms = UINT32_MAX});
  offer_as_peer({.coverage = unknown, .floor = 5, .sent = 5, .lost_age_ms = 60'000});
  offer_as_peer({.coverage = incomplete, .floor = 5, .sent = 5});
  EXPECT_EQ(reported_by(1), 0U);
  world->run_for(1min);
  offer_as_peer({.coverage = incomplete, .floor = 5, .sent = 5, .lost_age_ms = 60'000});
  EXPECT_EQ(reported_by(1), 5U);
}

// The others have freed the messages and have declared the sender dead, but it still has them.
TEST_F(Delivery, AnOutageOfTheSenderDoesNotMakeAMemberGiveUp) {
  start_without_fallback(5);
  world->deafen(3);
  send_at_rate(10, 8s, 1);
  world->heal();
  world->loop().set_group(world->address_of(0), 1);
  world->run_for(18s);
  world->heal();
  world->run_for(5s);
  expect_exactly_once();
}

TEST_F(Delivery, AMemberThatJoinsLaterIsNotNotifiedOfASenderThatLeftCompletely) {
  world = std::make_unique<World>(1, WorldOptions{.members = 4});
  for (std::size_t member = 0; member < 4; ++member) world->start(member);
  for (std::size_t member = 1; member < 3; ++member) world->join(member, 0);
  world->run_for(5s);
  send_at_rate(10, 1s, 1);
  world->leave(0);
  world->run_for(10s);
  world->kill(0);
  world->join(3, 1);
  world->run_for(20min);
  EXPECT_TRUE(world->missed().empty());
}

TEST_F(Delivery, ARollingRestartOfSendersCausesNoNoticesAndNoLastingTraffic) {
  start({.members = 10});
  for (std::size_t member = 0; member < 10; ++member) {
    world->leave(member);
    world->run_for(2s);
    ASSERT_TRUE(send((member + 1) % 10));
    world->run_for(1s);
    world->kill(member);
    world->start(member);
    world->join(member, (member + 1) % 10);
    world->run_for(5s);
  }
  world->run_for(2min);
  const std::uint64_t before = total(Counter::packets_sent);
  world->run_for(60s);
  EXPECT_LE(total(Counter::packets_sent) - before, 10U * 2 * 61);
  EXPECT_TRUE(world->missed().empty());
}

TEST_F(Delivery, TrafficReturnsToTheIdleLevel) {
  start({.members = 10});
  world->set_weather({.loss_per_thousand = 100});
  send_at_rate(1'000, 1s, 10);
  world->set_weather({});
  world->run_for(20s);
  const std::uint64_t before = total(Counter::packets_sent);
  world->run_for(60s);
  EXPECT_LE(total(Counter::packets_sent) - before, 10U * 2 * 61);
}

}  // namespace
}  // namespace gossipod::sim
