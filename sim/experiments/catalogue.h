// All experiments, in the order in which docs/experiments.md shows them.
#pragma once

#include <vector>

#include "experiment.h"

namespace gossipod::sim::experiments {

[[nodiscard]] std::vector<Experiment> catalogue();

}  // namespace gossipod::sim::experiments
