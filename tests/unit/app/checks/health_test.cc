// How check results change the health of a service, and how it appears in the metadata.
#include <gossipod/limits.h>

#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "app/checks/flap_damper.h"
#include "app/checks/health_watch.h"
#include "app/run/health_metadata.h"

namespace gossipod::app {
namespace {

using namespace std::chrono_literals;

// Returns the first letter of the health after each result, where "+" is a pass.
std::string healths(int successes, int failures, ServiceHealth initial, std::string_view results) {
  Health health{{.success_before_passing = successes, .failures_before_critical = failures},
                initial};
  std::string letters;
  for (const char result : results) letters += health_name(health.on_check(result == '+')).front();
  return letters;
}

TEST(Health, ChangesAfterConsecutiveResults) {
  EXPECT_EQ(healths(1, 3, ServiceHealth::passing, "+--+----+"), "ppppppffp");
  EXPECT_EQ(healths(2, 2, ServiceHealth::starting, "+-++--+-++"), "sssppffffp");
  EXPECT_EQ(healths(1, 1, ServiceHealth::starting, "-+-"), "fpf");
}

// Fails `count` times, each as soon as the previous hold ends, and returns the holds.
std::vector<Duration> flap(FlapDamper& damper, TimePoint& now, int count) {
  std::vector<Duration> holds;
  for (; count > 0; --count, now = damper.hold_until()) {
    damper.on_failure(now);
    holds.push_back(damper.hold_until() - now);
  }
  return holds;
}

TEST(FlapDamper, HoldsDoubleAfterThreeFailuresAndDecay) {
  using Holds = std::vector<Duration>;
  FlapDamper damper;
  TimePoint now{1h};
  EXPECT_LE(damper.hold_until(), now);
  EXPECT_EQ(flap(damper, now, 11), (Holds{0s, 0s, 0s, 1s, 2s, 4s, 8s, 16s, 30s, 30s, 30s}));
  now += 3min;
  EXPECT_EQ(flap(damper, now, 1), Holds{4s});
  now += 10min;
  EXPECT_EQ(flap(damper, now, 4), (Holds{0s, 0s, 0s, 1s}));
}

TEST(FlapDamper, RareFailuresAreNeverHeld) {
  FlapDamper damper;
  for (TimePoint now{}; now < TimePoint{1h}; now += 1min) {
    damper.on_failure(now);
    EXPECT_EQ(damper.hold_until(), now);
  }
}

TEST(Health, TagIsAppendedToTheMetadata) {
  EXPECT_EQ(failing_metadata(""), "health=failing");
  EXPECT_EQ(failing_metadata("web"), "web health=failing");
  EXPECT_EQ(failing_metadata("role=web,zone=b"), "role=web,zone=b,health=failing");
  EXPECT_EQ(failing_metadata(std::string(metadata_room, 'm')).size(), limits::metadata_bytes_max);
}

}  // namespace
}  // namespace gossipod::app
