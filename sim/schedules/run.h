// Runs one schedule once in virtual time, and checks it while its faults persist.
#pragma once

#include "outcome.h"

namespace gossipod::sim::schedules {

// Under memberlist's rules only completeness is checked.
enum class Rules : std::uint8_t { gossipod, memberlist };

// Each `repetition` has the same faults, and other random numbers in the members and the network.
// The run ends when all checks are decided, but not before `at_least`.
[[nodiscard]] Outcome run(const Schedule& schedule, Rules rules, std::uint64_t repetition = 0,
                          Duration at_least = {});

}  // namespace gossipod::sim::schedules
