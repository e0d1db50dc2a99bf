// The experiments of the Lifeguard paper (Dadgar, Phillips, Currey, arXiv 1707.00788). C of 128
// members are blocked for a time D, either once (threshold) or repeatedly with pauses I (interval).
//
// A member can be blocked in three ways:
//   loops    As in the paper, each of its loops blocks at a send or receive. One probe fails, and
//            suspicions expire before their refutations are read.
//   packets  Its packets are delayed in both directions while its timers keep running, so a probe
//            fails in every interval.
//   process  The whole process is paused.
#pragma once

#include <cstddef>
#include <cstdint>

#include "experiment.h"

namespace gossipod::sim::experiments {

[[nodiscard]] Experiment interval();
[[nodiscard]] Experiment threshold();

// The part of the `interval` grid that causes false positives: many members blocked for a long
// time, with short pauses.
inline constexpr std::size_t worst_interval_points = 48;
[[nodiscard]] Outcome run_worst_interval(const Variant& variant, std::uint64_t seed);

}  // namespace gossipod::sim::experiments
