// The reachability test's wire format and findings.
#include <gtest/gtest.h>

#include "app/agent/diagnostics/reach_table.h"

namespace gossipod::app::agent {
namespace {

using Sentences = std::vector<std::string>;

// a and b are in zone 1, c and d in zone 2. An empty row is a member that is not a live agent.
ReachTable table_of(const Sentences& rows) {
  ReachTable table;
  for (const std::string& cells : rows) {
    const std::size_t at = table.members.size();
    table.members.push_back(
        {std::string(1, "abcd"[at]), {{"zone", at < 2 ? "1" : "2"}}, !cells.empty()});
    for (const char cell : cells)
      table.members.back().row.push_back(cell == 'x'   ? not_reached
                                         : cell == '.' ? not_tried
                                                       : std::uint16_t{9});
  }
  return table;
}

TEST(ReachRows, GoldenBytes) {
  using namespace std::chrono_literals;
  const ReachRow row{not_reached, not_tried, reach_cell(1us), reach_cell(5160us), reach_cell(9s)};
  const std::string bytes{"\0\0\xff\xff\0\1\1\2\xff\xfe", 10};
  EXPECT_EQ(encode_row(row), bytes);
  EXPECT_EQ(decode_row(bytes, 5), row);
  EXPECT_FALSE(decode_row(bytes, 4));
}

TEST(ReachFindings, EachBrokenLinkIsReportedOnce) {
  const std::vector<std::pair<Sentences, Sentences>> cases{
      {{".+x", "+.x", ""}, {"c is unreachable"}},
      {{".+x", "+.+", "x+."}, {"a and c cannot reach each other"}},
      {{".++", "+.+", "x+."}, {"a can reach c, but the reverse direction fails"}},
      {{".xx", "+.+", "++."}, {"a cannot reach any member"}},
      {{".+x", "+.+", ""}, {"c is unreachable from a"}},
      {{".+xx", "+.xx", "xx.+", "xx+."}, {"zone 1 and zone 2 are partitioned"}},
      {{".+xx", "+.xx", "", ""}, {"c and d are unreachable", "zone 2 is down or partitioned"}},
  };
  for (const auto& [rows, findings] : cases) {
    EXPECT_EQ(table_of(rows).findings(), findings);
    EXPECT_FALSE(table_of(rows).ok());
  }
  EXPECT_TRUE(table_of({".+", ""}).ok());
  EXPECT_FALSE(table_of({"", ""}).ok());
  EXPECT_FALSE(table_of({""}).ok());
}

TEST(ReachFindings, AShortenedTestKeepsAResponder) {
  ReachTable table = table_of({"", "", "", "+++."});
  table.shorten();
  table.shorten();
  EXPECT_EQ(table.names(), (Sentences{"a", "d"}));
}

}  // namespace
}  // namespace gossipod::app::agent
