#include "swim/multicast/congestion_control.h"

#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

// The packets that a sender with a backlog sends in 10 s, while another flow keeps `queue` full.
int packets_beside(Duration queue, int lost_one_in) {
  constexpr std::size_t bytes = limits::packet_bytes;
  CongestionControl control{bytes};
  int packets = 0;
  for (TimePoint now{1h}; now < TimePoint{1h + 10s}; now = std::max(now, control.allows_from())) {
    control.on_limited(now);
    control.on_sent(now, bytes, 1);
    control.on_feedback(now + queue, {.first_sent_at = now,
                                      .last_sent_at = now,
                                      .excess_delay = queue,
                                      .sent_bytes = bytes,
                                      .lost_bytes = ++packets % lost_one_in == 0 ? bytes : 0});
  }
  return packets;
}

TEST(CongestionControl, TakesLessOfAShortQueueThatOverflowsThanTheSmallestWindowOfTcp) {
  for (const Duration queue : {10ms, 15ms, 30ms}) {
    const auto round_trips = 10s / queue;
    EXPECT_LT(packets_beside(queue, 10), 2 * round_trips);
    EXPECT_GT(packets_beside(queue, 10), round_trips / 2);
  }
}

}  // namespace
}  // namespace gossipod::swim
