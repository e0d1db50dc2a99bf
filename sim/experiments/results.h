// Runs the selected experiments and collects the outcome of each run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "experiment.h"

namespace gossipod::sim::experiments {

struct RunOptions {
  std::string row;          // run only scenarios whose label contains this
  std::size_t seeds = 0;    // per scenario; 0: the scenario's default
  std::uint64_t first = 1;  // seed
  bool quick = false;
  bool full = false;     // also show the details that the manual omits
  bool verbose = false;  // print the start and result of each run to stderr
  unsigned threads = 1;
  std::string cache_file;  // the cache file; see run_cache.h
};

struct Column {
  std::vector<Outcome> by_seed;
  Outcome all;
};
struct Row {
  const Scenario* scenario;
  std::vector<Column> columns;  // one per variant
};
struct Table {
  const Experiment* experiment;
  std::vector<Row> rows;
};

// Returns one table per experiment, without the scenarios that were not selected. The experiments
// must outlive the tables.
[[nodiscard]] std::vector<Table> results_of(const std::vector<Experiment>& experiments,
                                            const RunOptions& options);

}  // namespace gossipod::sim::experiments
