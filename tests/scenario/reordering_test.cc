// Backlogs on a path where each packet takes between 25 and 50 ms, in virtual time.
#include <gtest/gtest.h>

#include <array>

#include "delivery.h"

namespace gossipod::sim {
namespace {

class ReorderingPath : public Delivery {
 protected:
  struct Case {
    int count;
    std::size_t size;
    std::uint32_t packet_bytes;
  };
  static constexpr std::array cases{Case{8'000, 300, 512}, Case{3'000, 1'000, 1'400},
                                    Case{300, 9'000, 65'000}};

  std::uint64_t packets_of_senders() {
    return total(Counter::packets_sent) - world->counter(2, Counter::packets_sent);
  }

  // Returns the number of packets that the others send until member 2 has everything.
  std::uint64_t packets_to_deliver(const Case& one, bool sender_crashes, Duration latency_min) {
    start_with_packets_of(one.packet_bytes, 3);
    build_backlog(one.count, one.size);
    if (sender_crashes) world->kill(0);
    world->limit_datagrams(2, 1'400);
    world->set_weather({.latency_min = latency_min, .latency_max = 50ms});
    const std::uint64_t before = packets_of_senders();
    EXPECT_TRUE(world->until([&] { return world->received().size() == 2 * senders.size(); }, 1min));
    expect_exactly_once();
    return packets_of_senders() - before;
  }

  void expect_few_retransmissions(bool sender_crashes) {
    for (const Case& one : cases) {
      const std::uint64_t in_order = packets_to_deliver(one, sender_crashes, 50ms);
      EXPECT_LE(packets_to_deliver(one, sender_crashes, 25ms), in_order * 11 / 10)
          << one.size << " bytes";
    }
  }
};

TEST_F(ReorderingPath, TheSenderDoesNotRetransmitOvertakenFrames) {
  expect_few_retransmissions(/*sender_crashes=*/false);
}

TEST_F(ReorderingPath, NorDoesAMemberThatPassesOnTheBacklogOfACrashedSender) {
  expect_few_retransmissions(/*sender_crashes=*/true);
}

}  // namespace
}  // namespace gossipod::sim
