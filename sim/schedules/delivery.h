// Runs a schedule while all members broadcast, and checks the contract of docs/delivery.md.
#pragma once

#include <cstdint>
#include <vector>

#include "outcome.h"

namespace gossipod::sim::schedules {

struct DeliveryOutcome {
  std::uint64_t guaranteed = 0;  // deliveries that the contract required
  std::uint64_t missed = 0;      // messages that receivers reported as missed
  std::vector<Violation> violations;
};

[[nodiscard]] DeliveryOutcome run_with_broadcasts(const Schedule& schedule);

}  // namespace gossipod::sim::schedules
