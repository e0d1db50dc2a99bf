// Experiments in which nobody dies: bad networks, comings and goings, false accusations. Nobody who
// is well may be removed.
#pragma once

#include "experiment.h"

namespace gossipod::sim::experiments {

[[nodiscard]] Experiment loss();
[[nodiscard]] Experiment one_way();
[[nodiscard]] Experiment flip_flop();
[[nodiscard]] Experiment lossy_members();
[[nodiscard]] Experiment churn();
[[nodiscard]] Experiment forged();

// A run of the first one.
[[nodiscard]] Outcome lossy_minutes(const Way& way, std::uint64_t seed, std::size_t members,
                                    std::uint32_t lost_per_thousand, int minutes);
// Of 20 members 2 are cut off for 10 s and back for 10 s, for 5 minutes.
[[nodiscard]] Outcome flapping_minutes(const Way& way, std::uint64_t seed);
[[nodiscard]] Figure changes_of_the_faulty();

}  // namespace gossipod::sim::experiments
