#include "summary.h"

#include <cstddef>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string_view>

#include "text.h"

namespace gossipod::sim::experiments {
namespace {

using SamplesBySize = std::map<std::size_t, std::vector<double>>;

struct Comparison {
  std::string title;
  SamplesBySize memberlist{};
  SamplesBySize gossipod{};
};

struct Plot {
  std::string file;
  std::string title;
  std::string unit;
  std::vector<Comparison> panels;
};

std::vector<double> detection_seconds(const Outcome& run) { return run.all; }

// The time between the first and the last detection of each failure. The two lists of samples
// correspond only if every member detected every failure.
std::vector<double> dissemination_ms(const Outcome& run) {
  std::vector<double> samples;
  if (run.undetected > 0) return samples;
  samples.reserve(run.all.size());
  for (std::size_t i = 0; i < run.all.size(); ++i) {
    samples.push_back(1000 * (run.all[i] - run.first[i]));
  }
  return samples;
}

// If several scenarios have the same size, the last one that ran a variant is used. For `host`,
// that is the one with the default `witness_timeout`.
Comparison compare(const Table& table, std::vector<double> (*samples_of)(const Outcome&)) {
  Comparison comparison{table.experiment->title};
  for (const Row& row : table.rows) {
    const auto collect = [&](const Column& column, SamplesBySize& by_size) {
      std::vector<double> samples;
      for (const Outcome& run : column.by_seed) {
        for (const double sample : samples_of(run)) samples.push_back(sample);
      }
      if (!samples.empty()) by_size[row.scenario->members] = samples;
    };
    collect(row.columns.front(), comparison.memberlist);
    collect(row.columns.back(), comparison.gossipod);
  }
  return comparison;
}

std::vector<Plot> plots_of(const std::vector<Table>& tables) {
  Plot detection{"experiments_detection.svg", "Detection time", "s", {}};
  Plot dissemination{"experiments_dissemination.svg", "Dissemination latency", "ms", {}};
  for (const Table& table : tables) {
    if (table.rows.empty() || table.rows.front().scenario->members == 0) continue;
    detection.panels.push_back(compare(table, detection_seconds));
    dissemination.panels.push_back(compare(table, dissemination_ms));
  }
  if (detection.panels.empty()) return {};
  return {detection, dissemination};
}

std::string median_text(const SamplesBySize& by_size, std::size_t members) {
  const auto found = by_size.find(members);
  return found == by_size.end() ? "–" : text_of(quantile(found->second, 0.5));
}

nlohmann::json series_of(std::string_view label, const SamplesBySize& by_size) {
  nlohmann::json points = nlohmann::json::array();
  for (const auto& [members, samples] : by_size) {
    points.push_back({members, quantile(samples, 0.5), quantile(samples, 0), quantile(samples, 1)});
  }
  return {{"label", label}, {"points", points}};
}

}  // namespace

std::string summary_of(const std::vector<Table>& tables, bool with_plots) {
  const std::vector<Plot> plots = plots_of(tables);
  if (plots.empty()) return {};
  std::set<std::size_t> sizes;
  for (const Comparison& panel : plots.front().panels) {
    for (const auto& entry : panel.gossipod) sizes.insert(entry.first);
  }
  Cells headings{"Median: gossipod (memberlist)"};
  for (const std::size_t members : sizes) headings.push_back(members_text(members));
  std::string text = "\n## Summary\n\n" + table_head(headings);
  for (const Plot& plot : plots) {
    for (const Comparison& panel : plot.panels) {
      Cells cells{plot.title + ", " + plot.unit + ": " + panel.title};
      for (const std::size_t members : sizes) {
        cells.push_back("**" + median_text(panel.gossipod, members) + "** (" +
                        median_text(panel.memberlist, members) + ")");
      }
      text += table_row(cells);
    }
  }
  text +=
      "\nDetection time runs from a failure until the last member declares it. Dissemination "
      "latency is the part after the first member has declared it. gossipod uses its default "
      "settings.\n";
  if (!with_plots) return text;
  for (const Plot& plot : plots) {
    text += "\n![" + plot.title + " against cluster size](plots/" + plot.file + ")\n";
  }
  return text + "\nThe plots show the median, with bars from the minimum to the maximum.\n";
}

std::string plot_data_of(const std::vector<Table>& tables) {
  nlohmann::json data = nlohmann::json::array();
  for (const Plot& plot : plots_of(tables)) {
    nlohmann::json panels = nlohmann::json::array();
    for (const Comparison& panel : plot.panels) {
      panels.push_back(
          {{"title", panel.title},
           {"series", nlohmann::json::array({series_of("memberlist's rules", panel.memberlist),
                                             series_of("gossipod", panel.gossipod)})}});
    }
    data.push_back(
        {{"file", plot.file}, {"axis", plot.title + " (" + plot.unit + ")"}, {"panels", panels}});
  }
  return data.dump() + "\n";
}

}  // namespace gossipod::sim::experiments
