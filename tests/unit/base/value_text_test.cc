// Option values as users type them.
#include "base/value_text.h"

#include <gtest/gtest.h>

#include <chrono>

namespace gossipod {
namespace {

using namespace std::chrono_literals;

TEST(ValueText, Durations) {
  EXPECT_EQ(parse_duration("200ms"), 200ms);
  EXPECT_EQ(parse_duration("250us"), 250us);
  EXPECT_EQ(parse_duration("1.5s"), 1500ms);
  EXPECT_EQ(parse_duration("1m30s"), 90s);
  EXPECT_EQ(parse_duration("+1.5h"), 90min);
  EXPECT_EQ(parse_duration("-.5ms"), -500us);
  EXPECT_EQ(parse_duration("1\u00b5s1ns"), 1001ns);
  EXPECT_EQ(parse_duration(" 900 ms\r\n"), 900ms);
  for (const char* zero : {"0", "0s", "0.0", "-0"}) EXPECT_EQ(parse_duration(zero), 0s) << zero;
  for (const char* bad : {"", "-", "5", "s", "ms", "1d", "1sec", "1s2", "inf", "nan", "1e3s",
                          "1.2.3s", "1 2s", "9999999h", "99999999999h"}) {
    EXPECT_FALSE(parse_duration(bad)) << bad;
  }
}

TEST(ValueText, Booleans) {
  for (const char* on : {"true", "True", "T", "on", " yes", "1"}) EXPECT_EQ(parse_bool(on), true);
  for (const char* off : {"false", "FALSE", "f", "off", "no", "0"})
    EXPECT_EQ(parse_bool(off), false);
  for (const char* bad : {"", "2", "maybe"}) EXPECT_FALSE(parse_bool(bad).has_value()) << bad;
}

TEST(ValueText, Integers) {
  EXPECT_EQ(parse_integer(" +12\n"), 12);
  EXPECT_EQ(parse_integer("-3"), -3);
  EXPECT_EQ(parse_integer("0x10"), 16);
  for (const char* bad : {"", "1x", "1.0", "0x", "9223372036854775808"})
    EXPECT_FALSE(parse_integer(bad)) << bad;
}

}  // namespace
}  // namespace gossipod
