// When a node warns that its key must be rotated.
#include "cluster/key_usage.h"

#include <gtest/gtest.h>

namespace gossipod::cluster {
namespace {

// One member's rates per second.
struct Traffic {
  std::uint64_t members = 0;
  std::uint64_t sent = 0;
  std::uint64_t received = 0;
  std::uint64_t broadcasts = 0;
  std::uint64_t deliveries = 0;
};

struct MeteredNode {
  // Gives up after 1,000 hours.
  int hours_to_warning(const Traffic& traffic) {
    gauges.members_alive = traffic.members;
    for (int minutes = 1; minutes < 60'000; ++minutes) {
      now += std::chrono::minutes{1};
      gauges.primary_key_seals += 60 * traffic.sent;
      counters.add(Counter::packets_received, 60 * traffic.received);
      counters.add(Counter::user_messages_sent, 60 * traffic.broadcasts);
      counters.add(Counter::user_messages_received, 60 * traffic.deliveries);
      if (usage.poll_warning(now, gauges, counters)) return minutes / 60;
    }
    return -1;
  }

  KeyUsage usage;
  Stats gauges;
  Counters counters;
  TimePoint now;
};

// Each cluster encrypts about 10,000 times a second, and so reaches the limit after 60 hours.
TEST(KeyUsage, WarnsAtAboutHalfOfTheLimit) {
  for (const Traffic& traffic : {
           Traffic{5000, 2, 2, 0, 0},           // idle
           Traffic{6, 9600, 400, 2000, 0},      // the only sender
           Traffic{6, 80, 1920, 0, 2000},       // one of its receivers
           Traffic{1000, 8000, 2000, 8, 0},     // the only sender in a large cluster
           Traffic{10, 1000, 1000, 200, 1800},  // all send, and messages share packets
       }) {
    const int hours = MeteredNode{}.hours_to_warning(traffic);
    EXPECT_GE(hours, 25) << traffic.sent;
    EXPECT_LE(hours, 40) << traffic.sent;
  }
}

TEST(KeyUsage, RepeatsHourlyUntilTheKeyIsRotated) {
  const Traffic idle{5000, 2, 2, 0, 0};
  MeteredNode member;
  EXPECT_EQ(member.hours_to_warning(idle), 29);
  EXPECT_EQ(member.hours_to_warning(idle), 1);
  member.gauges.primary_key_seals = 0;
  EXPECT_EQ(member.hours_to_warning(idle), 29);
}

TEST(KeyUsage, IsSilentWithoutEncryption) {
  EXPECT_EQ(MeteredNode{}.hours_to_warning({6, 0, 1920, 0, 2000}), -1);
}

}  // namespace
}  // namespace gossipod::cluster
