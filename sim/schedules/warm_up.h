// The cluster of a schedule before its first fault.
#pragma once

#include "run.h"
#include "world.h"

namespace gossipod::sim::schedules {

// The result refers to `schedule`.
[[nodiscard]] WorldOptions world_options(const Schedule& schedule, Rules rules);
// Starts and joins the members, and waits until each knows all others and has its bonds.
World& warm_up(World& world, const Truth& truth);

}  // namespace gossipod::sim::schedules
