// Checks of the deaths in a history: every crash is detected, and no running member is removed.
#pragma once

#include "outcome.h"

namespace gossipod::sim::schedules {

// Whether a victim's last process was declared dead before it crashed.
[[nodiscard]] bool victim_flapped(const Truth& truth, const History& history);

// Sets the detection time and checks it against the bound.
void check_completeness(const Truth& truth, Outcome& outcome);

[[nodiscard]] bool removes_running_member(const Truth& truth, const Report& report);

// Whether it is a gossipod member's own verdict on a running member that it has heard from within
// the tolerated time. Such a verdict is allowed only if memberlist's rules remove the member too.
[[nodiscard]] bool is_disputable(const Truth& truth, const Report& report);

// Counts false deaths and, if `strict`, reports those that the guarantees rule out.
void check_false_deaths(const Truth& truth, bool strict, Outcome& outcome);

}  // namespace gossipod::sim::schedules
