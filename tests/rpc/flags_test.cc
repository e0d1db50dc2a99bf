#include "app/options/flags.h"

#include <gtest/gtest.h>

namespace gossipod::app::agent {
namespace {

using namespace std::chrono_literals;
using Words = std::vector<std::string>;

struct GoFlags : testing::Test {
  GoFlags() {
    flags.add("replay", "", replay);
    flags.add("node NAME", "", nodes);
    flags.add("count N", "", count);
  }
  [[nodiscard]] std::string complaint(const Words& words) const {
    return flags.parse(words).error().detail;
  }

  Flags flags{"test", "Tests."};
  bool replay = false;
  Words nodes;
  std::int64_t count = 0;
};

TEST_F(GoFlags, TakeOneDashOrTwoAndEndAtTheFirstArgument) {
  const auto parsed =
      flags.parse(Words{"-node", "-a", "--node=b=c", "-count=-3", "-replay", "false", "-node=d"});
  EXPECT_EQ(parsed->arguments, (Words{"false", "-node=d"}));
  EXPECT_EQ(nodes, (Words{"-a", "b=c"}));
  EXPECT_EQ(count, -3);
  EXPECT_TRUE(replay);
  EXPECT_EQ(flags.parse(Words{"-replay=0", "--", "-h"})->arguments, Words{"-h"});
  EXPECT_FALSE(replay);
}

TEST_F(GoFlags, ComplainInGosWords) {
  EXPECT_EQ(complaint({"-x=secret"}), "flag provided but not defined: -x");
  EXPECT_EQ(complaint({"-node"}), "flag needs an argument: -node");
  EXPECT_EQ(complaint({"-count=1x"}), R"(invalid value "1x" for flag -count: parse error)");
  EXPECT_EQ(complaint({"-replay=no"}), R"(invalid boolean value "no" for -replay: parse error)");
}

TEST(GoDuration, IsNumbersWithUnits) {
  EXPECT_EQ(parse_go_duration("1m30s"), 90s);
  EXPECT_EQ(parse_go_duration("+1.5h"), 90min);
  EXPECT_EQ(parse_go_duration("-.5ms"), -500us);
  EXPECT_EQ(parse_go_duration("1\u00b5s1ns"), 1001ns);
  EXPECT_EQ(parse_go_duration("0"), 0s);
  for (const char* bad : {"", "-", "5", "s", "1d", "1 s", "1e3s", "1.2.3s", "9999999h"}) {
    EXPECT_FALSE(parse_go_duration(bad)) << bad;
  }
}

TEST(TagPairs, AreSplitAtTheFirstEqualsSign) {
  EXPECT_EQ(*parse_tags(Words{"a=1", "b=", "a=x=y"}), (serf::Tags{{"a", "x=y"}, {"b", ""}}));
  EXPECT_EQ(parse_tags(Words{"=1"}).error().detail, "Invalid tag: '=1'");
}

}  // namespace
}  // namespace gossipod::app::agent
