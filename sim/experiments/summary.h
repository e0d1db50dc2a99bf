// The opening of docs/experiments.md: detection time and dissemination latency by cluster size.
#pragma once

#include <string>
#include <vector>

#include "results.h"

namespace gossipod::sim::experiments {

// The summary section in Markdown. It is empty unless `crash` or `host` was run.
[[nodiscard]] std::string summary_of(const std::vector<Table>& tables, bool with_plots);

// The same results as JSON for bench/plot.py.
[[nodiscard]] std::string plot_data_of(const std::vector<Table>& tables);

}  // namespace gossipod::sim::experiments
