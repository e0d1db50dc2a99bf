// Formats the results as the Markdown page docs/experiments.md.
#pragma once

#include <string>
#include <vector>

#include "results.h"

namespace gossipod::sim::experiments {

// `command` is the command line that produced the tables. `with_plots` adds links to the plots.
[[nodiscard]] std::string document_of(const std::vector<Table>& tables, const RunOptions& options,
                                      const std::string& command, bool with_plots);

// A table of the goals that were missed, or an empty string.
[[nodiscard]] std::string missed_goals_of(const std::vector<Table>& tables,
                                          const RunOptions& options);

}  // namespace gossipod::sim::experiments
