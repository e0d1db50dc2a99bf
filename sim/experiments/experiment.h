// The description of an experiment: its scenarios, the variants that it compares, and the figures
// that it reports. Each experiment is one section of docs/experiments.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "outcome.h"
#include "variant.h"

namespace gossipod::sim::experiments {

// One number, and its upper limit for the last variant.
struct Measure {
  std::string name;
  std::function<double(const Outcome&)> of;
  std::optional<double> limit;
  bool detail = false;  // shown only with --full
};

// Related numbers that share a table cell.
struct Figure {
  std::string title;
  std::vector<Measure> measures;
  std::string published{};           // the corresponding result in a paper, if any
  bool limited_by_baseline = false;  // the first measure must not exceed that of the first variant
  std::string if_zero{};             // a sentence that replaces the columns if all values are 0
  bool detail = false;               // shown only with --full
};

struct Runs {
  Variant variant;
  std::size_t seeds = 0;  // 0: this variant is not run
  std::size_t quick = 0;  // seeds with --quick
};

struct Scenario {
  std::string key;  // identifies its runs in the cache
  std::vector<Runs> variants;
  // Deterministic for a given variant and seed.
  std::function<Outcome(const Variant&, std::uint64_t seed)> run;
  double seconds = 1;  // approximate CPU time of one run
  std::vector<Figure> figures;
  std::string title{};      // empty: the key
  std::size_t members = 0;  // set where the summary plots against cluster size
  bool detail = false;      // shown only with --full

  [[nodiscard]] const std::string& label() const { return title.empty() ? key : title; }
};

struct Experiment {
  std::string name;  // for --only
  std::string title;
  std::string about;
  std::vector<Scenario> scenarios;
  bool variants_are_rows = false;  // otherwise they are columns
};

}  // namespace gossipod::sim::experiments
