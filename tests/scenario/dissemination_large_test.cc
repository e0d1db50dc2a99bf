// Dissemination latency in clusters too large for `make test`. `make check-slow` runs these.
#include "scenario/dissemination_fixture.h"

namespace gossipod::sim::test {
namespace {

TEST_F(DisseminationTest, ChangesAmong200) { expect_never_late({.members = 200, .times = 10'000}); }
TEST_F(DisseminationTest, ChangesAmong1000) { expect_never_late({.members = 1000, .times = 200}); }
TEST_F(DisseminationTest, QuarterLossAmong200) {
  expect_rarely_late({.members = 200, .lost_per_thousand = 250, .times = 1'000});
}

}  // namespace
}  // namespace gossipod::sim::test
