// Trial: one schedule under gossipod's rules and under memberlist's, with all checks.
#pragma once

#include <optional>

#include "outcome.h"

namespace gossipod::sim::schedules {

struct Trial {
  Outcome ours;  // holds all violations
  std::optional<Outcome> reference;
};

// Without `compare`, memberlist's rules run only to judge a detection that seems slow.
[[nodiscard]] Trial run_trial(const Schedule& schedule, bool compare);

}  // namespace gossipod::sim::schedules
