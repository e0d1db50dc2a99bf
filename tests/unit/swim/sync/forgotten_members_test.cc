// Alive messages about a member that has left and was removed from the table.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

using namespace std::chrono_literals;

// "c" has been alive all the time. "d" has returned from a death after "b" left.
class ForgottenMembersTest : public testing::Test {
 protected:
  void SetUp() override {
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
    bench.hear_alive("d", 4, 1);
    bench.live(10s);
    bench.hear_dead("d", 1, "c");
    leave("b", 2);
    bench.live(70s);
    bench.hear_alive("d", 4, 2);
    bench.story();
  }
  void leave(const std::string& name, std::uint8_t last) {
    bench.hear(wire::Dead{.incarnation = Incarnation{1}, .node = name, .from = name},
               endpoint_of(last));
  }

  MachineBench bench{product_config()};
};

TEST_F(ForgottenMembersTest, TheReportOfAMemberThatWasAwayWaitsForAnAck) {
  bench.hear_alive("b", 2, 1, "tags", endpoint_of(4));
  EXPECT_EQ(bench.belief("b"), "none");
  bench.live(20ms);
  EXPECT_EQ(bench.story(), "join b");
  EXPECT_EQ(bench.belief("b"), "alive/1");
}

TEST_F(ForgottenMembersTest, TheReportOfAMemberThatStayedAppliesAtOnce) {
  bench.hear_alive("b", 2, 1, {}, endpoint_of(3));
  EXPECT_EQ(bench.story(), "join b");
}

TEST_F(ForgottenMembersTest, ANewerIncarnationAppliesAtOnce) {
  bench.hear_alive("b", 2, 2, {}, endpoint_of(4));
  EXPECT_EQ(bench.story(), "join b");
}

TEST_F(ForgottenMembersTest, AnotherAddressAppliesAtOnce) {
  bench.hear_alive("b", 8, 1, {}, endpoint_of(4));
  EXPECT_EQ(bench.story(), "join b");
}

TEST_F(ForgottenMembersTest, ReportsBeyondTheLimitOfPingsApplyAtOnce) {
  const auto for_each_member = [](const auto& action) {
    for (std::uint8_t last = 10; last < 140; ++last) action("m" + std::to_string(last), last);
  };
  const auto report = [&](const std::string& name, std::uint8_t last) {
    bench.hear_alive(name, last, 1, {}, endpoint_of(200));  // from an unknown sender
  };
  for_each_member(report);
  bench.live(1s);
  for_each_member([&](const std::string& name, std::uint8_t last) { leave(name, last); });
  bench.live(70s);
  for_each_member(report);
  for_each_member(report);
  EXPECT_EQ(bench.belief("m137"), "none");
  EXPECT_EQ(bench.belief("m138"), "alive/1");
}

}  // namespace
}  // namespace gossipod::swim::test
