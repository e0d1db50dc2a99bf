// Checks that members report isolation and its end in time, and only when it is true.
#pragma once

#include "outcome.h"

namespace gossipod::sim::schedules {

void check_isolation(const Truth& truth, Outcome& outcome);

}  // namespace gossipod::sim::schedules
