// Utilities of the base layer that only higher layers use.
#include <gossipod/config.h>
#include <gossipod/histogram.h>
#include <gossipod/observer.h>
#include <gtest/gtest.h>

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "base/utf8.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;
using namespace std::string_view_literals;

TEST(Utf8, DecodesTheFirstAndLastCharacterOfEachLength) {
  for (const auto& [bytes, value] : {std::pair{"\0"sv, 0x0u},
                                     {"\x7F", 0x7F},
                                     {"\xC2\x80", 0x80},
                                     {"\xDF\xBF", 0x7FF},
                                     {"\xE0\xA0\x80", 0x800},
                                     {"\xEF\xBF\xBF", 0xFFFF},
                                     {"\xF0\x90\x80\x80", 0x10000},
                                     {"\xF4\x8F\xBF\xBF", 0x10FFFF}}) {
    EXPECT_EQ(character_at(bytes, 0).length, bytes.size()) << value;
    EXPECT_EQ(character_at(bytes, 0).value, value);
  }
}

TEST(Utf8, RejectsMalformedOverlongAndOutOfRangeSequences) {
  for (const std::string_view bytes : {"\x80", "\xC0\x80", "\xC2", "\xC2z", "\xE0\x9F\xBF",
                                       "\xED\xA0\x80", "\xF4\x90\x80\x80", "\xF5\x80\x80\x80"}) {
    EXPECT_EQ(character_at(bytes, 0).length, 0u) << testing::PrintToString(bytes);
  }
}

TEST(Utf8, ReplacesEachInvalidByte) {
  EXPECT_EQ(valid_utf8("\xC3\xA4\xE2\x82z"), "\xC3\xA4\xEF\xBF\xBD\xEF\xBF\xBDz");
}

TEST(TextUtilities, TakeUntilConsumesTheSeparator) {
  std::string_view rest = "a,,b";
  EXPECT_EQ(take_until(rest, ','), "a");
  EXPECT_EQ(take_until(rest, ','), "");
  EXPECT_EQ(take_until(rest, ','), "b");
  EXPECT_EQ(rest, "");
}

TEST(TextUtilities, LowerCaseChangesOnlyAsciiLetters) {
  EXPECT_EQ(lower_case("@AZ[az\xC3\x84"), "@az[az\xC3\x84");
}

TEST(LogRecordFields, AreFoundByNameAndType) {
  const std::array<Fact::Field, 3> fields{
      {{"member", "b"sv}, {"signed", std::int64_t{-2}}, {"unsigned", std::uint64_t{3}}}};
  Fact record;
  record.fields = fields;
  EXPECT_EQ(record.text("member"), "b");
  EXPECT_EQ(record.text("signed"), "");
  EXPECT_EQ(record.number("signed"), -2);
  EXPECT_EQ(record.number("unsigned"), 3);
  EXPECT_EQ(record.number("member"), 0);
}

TEST(HistogramBuckets, IncludeTheirUpperBound) {
  Histogram histogram{1ms, 10ms};
  for (const Duration time : {-5ms, 1ms, 2ms, 11ms}) histogram.observe(time);
  EXPECT_EQ(histogram.bounds().size(), 2u);
  EXPECT_EQ(histogram.count(0), 2u);
  EXPECT_EQ(histogram.count(1), 1u);
  EXPECT_EQ(histogram.count(2), 1u);
  EXPECT_EQ(histogram.sum(), 14ms);
}

TEST(DetectorSetters, EachSwitchChangesOnlyItsOwnField) {
  const std::array switches{
      std::pair{&ConfigBuilder::with_adaptive_ack_timeout, &Config::adaptive_ack_timeout},
      std::pair{&ConfigBuilder::with_early_verdict, &Config::early_verdict},
      std::pair{&ConfigBuilder::with_confirmation_probes, &Config::private_checks},
      std::pair{&ConfigBuilder::with_isolation_detection, &Config::self_doubt},
      std::pair{&ConfigBuilder::with_refusals, &Config::refusals},
      std::pair{&ConfigBuilder::with_verification, &Config::verification},
      std::pair{&ConfigBuilder::with_staggered_probes, &Config::staggered_probes}};
  for (const auto& [setter, changed] : switches) {
    ConfigBuilder builder;
    const auto config = (builder.with_name("a").*setter)(false).build();
    ASSERT_TRUE(config);
    for (const auto& other : switches) EXPECT_EQ((*config).*other.second, other.second != changed);
  }
}

TEST(DetectorSetters, ExplicitValuesOverrideTheMemberlistPreset) {
  const auto config = ConfigBuilder{}
                          .with_name("a")
                          .with_watch_connections(1)
                          .with_refused_timeout(400ms)
                          .with_memberlist_detector(true)
                          .build();
  ASSERT_TRUE(config);
  EXPECT_EQ(config->bonds, 1u);
  EXPECT_EQ(config->refused_timeout, 400ms);
  EXPECT_FALSE(config->self_doubt);
}

}  // namespace
}  // namespace gossipod
