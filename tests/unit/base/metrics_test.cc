// Every metric has a name and a help text that are valid for export.
#include <gossipod/metrics.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <vector>

#include "base/metric_table.h"

namespace gossipod {
namespace {

void expect_exportable(std::string_view name, std::string_view help) {
  const auto fits = [](char c) { return (c >= 'a' && c <= 'z') || c == '_'; };
  EXPECT_TRUE(!name.empty() && std::ranges::all_of(name, fits)) << name;
  EXPECT_FALSE(help.empty()) << name;
  EXPECT_EQ(help.find_first_of("\n\\"), std::string_view::npos) << name;
}

TEST(Metrics, HaveNamesAndTextsThatCanBeExported) {
  for (const CounterRow& row : counter_table) {
    expect_exportable(row.name, row.help);
    EXPECT_FALSE(row.unit.empty()) << row.name;
  }
  for (const GaugeRow& row : gauge_table) expect_exportable(row.name, row.help);
}

TEST(Metrics, ListsCountersThenGaugesWithoutDuplicates) {
  std::vector<Metric::Kind> kinds;
  std::set<std::string_view> names;
  for_each_metric(Stats{}, [&](const Metric& metric) {
    kinds.push_back(metric.kind);
    EXPECT_TRUE(names.insert(metric.name).second) << metric.name;
  });
  EXPECT_EQ(kinds.size(), counter_count + gauge_table.size());
  EXPECT_TRUE(std::ranges::is_sorted(kinds));
}

}  // namespace
}  // namespace gossipod
