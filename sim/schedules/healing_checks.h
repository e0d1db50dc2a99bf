// Checks that a partition and its healing cause no event about a member of the observer's own side.
#pragma once

#include "outcome.h"

namespace gossipod::sim::schedules {

void check_healing(const Truth& truth, Outcome& outcome);

}  // namespace gossipod::sim::schedules
