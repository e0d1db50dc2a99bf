// Experiments that measure failure detection time.
#pragma once

#include "experiment.h"

namespace gossipod::sim::experiments {

[[nodiscard]] Experiment crash();
[[nodiscard]] Experiment crash_many();
[[nodiscard]] Experiment host();
[[nodiscard]] Experiment small();
[[nodiscard]] Experiment mixed();

// One run of `crash` or `host`: `failures` randomly chosen members fail one after another.
[[nodiscard]] Outcome sequential_failures(const Variant& variant, std::uint64_t seed,
                                          std::size_t members, std::size_t failures, bool hosts);

}  // namespace gossipod::sim::experiments
