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
  EXPECT_EQ(complaint({"-replay=nah"}), R"(invalid boolean value "nah" for -replay: parse error)");
}

}  // namespace
}  // namespace gossipod::app::agent
