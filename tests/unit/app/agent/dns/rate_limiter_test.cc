#include <format>

#include "fixture.h"

namespace gossipod::app::agent::dns {
namespace {

using Verdict = RateLimiter::Verdict;

struct DnsRate : testing::Test {
  Verdict admit(std::string_view address, int ms = 0) {
    return limiter.admit(ip(address), Clock::time_point{std::chrono::milliseconds{ms}});
  }
  void use_up(std::string_view address, int ms = 0) {
    for (int i = 0; i < 100; ++i) ASSERT_EQ(admit(address, ms), Verdict::answer);
  }

  RateLimiter limiter{100};
};

TEST_F(DnsRate, AHundredEachSecondThenEveryOtherIsTruncated) {
  for (const int ms : {0, 1000, 60'000}) {
    use_up("10.0.0.1", ms);
    for (const Verdict expected : {Verdict::truncate, Verdict::drop, Verdict::truncate})
      EXPECT_EQ(admit("10.0.0.1", ms + 999), expected);
  }
}

TEST_F(DnsRate, ANetworkSharesItsLimit) {
  use_up("10.0.0.1");
  EXPECT_EQ(admit("10.0.0.255"), Verdict::truncate);
  EXPECT_EQ(admit("10.0.1.1"), Verdict::answer);
  use_up("fd00::1");
  EXPECT_EQ(admit("fd00:0:0:ff::2"), Verdict::truncate);
  EXPECT_EQ(admit("fd00:0:0:100::1"), Verdict::answer);
}

TEST_F(DnsRate, LoopbackIsExempt) {
  for (const char* address : {"127.0.0.1", "::1"}) {
    use_up(address);
    EXPECT_EQ(admit(address), Verdict::answer);
  }
}

TEST_F(DnsRate, TheLeastRecentlySeenNetworkIsEvicted) {
  use_up("192.168.0.1");
  use_up("192.168.1.1");
  EXPECT_EQ(admit("192.168.0.1"), Verdict::truncate);
  for (int i = 0; i < 4095; ++i) admit(std::format("10.{}.{}.1", i / 256, i % 256));
  EXPECT_EQ(admit("192.168.0.1"), Verdict::drop);
  EXPECT_EQ(admit("192.168.1.1"), Verdict::answer);
}

}  // namespace

}  // namespace gossipod::app::agent::dns
