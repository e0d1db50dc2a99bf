// Runs a schedule while the members write their replicated maps, and adds faults of its own: quick
// restarts, some with a clock step or without the feature, duplicated packets, and streams that are
// lost during a transfer. Checks the guarantees of docs/state.md.
#pragma once

#include <cstdint>
#include <vector>

#include "outcome.h"
#include "schedule.h"

namespace gossipod::sim::schedules {

struct ReplicationOutcome {
  std::vector<Violation> violations;
  std::uint64_t reads = 0;      // maps that were checked against their owner's history
  std::uint64_t converged = 0;  // pairs of reader and owner with the same map at the end
  double time_used = 0;         // the largest share of guarantee 5's time that a last link took
};

[[nodiscard]] ReplicationOutcome run_with_state(const Schedule& schedule);

}  // namespace gossipod::sim::schedules
