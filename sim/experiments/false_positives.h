// Experiments in which no member fails: faulty networks, churn and forged messages. No healthy
// member should be declared dead.
#pragma once

#include "experiment.h"

namespace gossipod::sim::experiments {

[[nodiscard]] Experiment loss();
[[nodiscard]] Experiment one_way();
[[nodiscard]] Experiment flip_flop();
[[nodiscard]] Experiment lossy_members();
[[nodiscard]] Experiment churn();
[[nodiscard]] Experiment forged();

// One run of `loss`.
[[nodiscard]] Outcome run_loss(const Variant& variant, std::uint64_t seed, std::size_t members,
                               std::uint32_t lost_per_thousand, int minutes);
// One run of `lossy_members`.
[[nodiscard]] Outcome run_lossy_members(const Variant& variant, std::uint64_t seed,
                                        std::size_t members);
// For 5 minutes, 2 of 20 members are alternately disconnected and reconnected for 10 s.
[[nodiscard]] Outcome run_flapping(const Variant& variant, std::uint64_t seed);

}  // namespace gossipod::sim::experiments
