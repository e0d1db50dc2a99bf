// The Serf layer without UDP, in virtual time: over the TCP transport, and over the fallback.
#include <gtest/gtest.h>

#include <string>

#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class SerfWithoutUdp : public VirtualFleet, public testing::WithParamInterface<PacketTransport> {
 protected:
  static constexpr int size = 4;

  SerfWithoutUdp() {
    config.with_packet_transport(GetParam()).with_key(as_bytes("1111111111111111"));
    for (int from = 1; from <= size; ++from) {
      for (int to = 1; to <= size; ++to) loop->cut_datagrams(endpoint(from), endpoint(to));
    }
    start_cluster(size);
  }

  static Endpoint endpoint(int i) {
    return Endpoint::from_ip(address(i), 7946).value_or(Endpoint{});
  }
};

TEST_P(SerfWithoutUdp, DeliversAnEventOnce) {
  ASSERT_TRUE(n(2).event("deploy", "v1"));
  pass(5s);
  for (int i = 1; i <= size; ++i) EXPECT_EQ(events_of(i), Texts{"user deploy v1"}) << i;
}

TEST_P(SerfWithoutUdp, LogsAFallbackOncePerDirectionAndItsPacketsAreNoOtherTransport) {
  for (int i = 1; i <= size; ++i) ASSERT_TRUE(n(i).event("deploy", name(i)));
  pass(1s);
  const int fallbacks = GetParam() == PacketTransport::udp ? size * (size - 1) : 0;
  EXPECT_EQ(facts->count[Fact::Id::transport_changed], fallbacks);
  EXPECT_EQ(n(1).node().stats()[Counter::other_transport_received], 0U);
}

using SerfMigration = VirtualFleet;

TEST_F(SerfMigration, AUdpMemberCountsThePacketsOfATcpMember) {
  start(1);
  config.with_packet_transport(PacketTransport::tcp).with_accept_transports("udp");
  start(2);
  join(2);
  pass(5s);
  EXPECT_GT(n(1).node().stats()[Counter::other_transport_received], 0U);
}

TEST_P(SerfWithoutUdp, RotatesAKey) {
  const auto change = [&](KeyAction action, std::string_view key) {
    const auto report = n(1).keys(action, as_bytes(key));
    return report && !report->error && report->responses == size;
  };
  ASSERT_TRUE(change(KeyAction::install, "2222222222222222"));
  ASSERT_TRUE(change(KeyAction::use, "2222222222222222"));
  ASSERT_TRUE(change(KeyAction::remove, "1111111111111111"));
  ASSERT_TRUE(n(3).event("after", ""));
  pass(5s);
  EXPECT_EQ(events_of(4), Texts{"user after"});
}

TEST_P(SerfWithoutUdp, ReportsALeaveAsALeave) {
  ASSERT_TRUE(n(4).leave(5s));
  n(4).stop();
  pass(5s);
  for (int i = 1; i < size; ++i) EXPECT_EQ(events_of(i), Texts{"member-leave n4"}) << i;
}

TEST_P(SerfWithoutUdp, ReportsACrashWithinASecond) {
  loop->kill(endpoint(4));
  pass(1s);
  for (int i = 1; i < size; ++i) EXPECT_EQ(events_of(i), Texts{"member-failed n4"}) << i;
}

INSTANTIATE_TEST_SUITE_P(Transports, SerfWithoutUdp,
                         testing::Values(PacketTransport::udp, PacketTransport::tcp));

}  // namespace
}  // namespace gossipod::serf::test
