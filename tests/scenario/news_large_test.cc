// Dissemination latency in clusters that take too long for `make test`. `make check` runs these.
#include "scenario/news_fixture.h"

namespace gossipod::sim::test {
namespace {

TEST_F(NewsTest, ChangesAmong200) { never_late({.members = 200, .times = 10'000}); }
TEST_F(NewsTest, ChangesAmong1000) { never_late({.members = 1000, .times = 200}); }
TEST_F(NewsTest, AQuarterIsLostAmong200) {
  hardly_late({.members = 200, .lost_per_thousand = 250, .times = 1'000});
}

}  // namespace
}  // namespace gossipod::sim::test
