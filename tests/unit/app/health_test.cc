// How check results change the health of a service, and how it appears in the metadata.
#include "app/run/health.h"

#include <gossipod/limits.h>

#include <gtest/gtest.h>

#include <string>

namespace gossipod::app {
namespace {

TEST(Health, FailsAfterThreeConsecutiveFailuresAndRecoversAfterOneSuccess) {
  Health health;
  EXPECT_FALSE(health.on_check(true));
  EXPECT_FALSE(health.on_check(false));
  EXPECT_FALSE(health.on_check(false));
  EXPECT_FALSE(health.on_check(true));  // resets the count
  EXPECT_FALSE(health.on_check(false));
  EXPECT_FALSE(health.on_check(false));
  EXPECT_FALSE(health.failing());
  EXPECT_TRUE(health.on_check(false));
  EXPECT_TRUE(health.failing());
  EXPECT_FALSE(health.on_check(false));
  EXPECT_TRUE(health.on_check(true));
  EXPECT_FALSE(health.failing());
}

TEST(Health, TagIsAppendedToTheMetadata) {
  EXPECT_EQ(failing_metadata(""), "health=failing");
  EXPECT_EQ(failing_metadata("web"), "web health=failing");
  EXPECT_EQ(failing_metadata("role=web,zone=b"), "role=web,zone=b,health=failing");
  EXPECT_EQ(failing_metadata(std::string(metadata_room(), 'm')).size(), limits::metadata_bytes_max);
}

}  // namespace
}  // namespace gossipod::app
