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
  std::uint64_t converged = 0;  // pairs of reader and owner that had to converge, and did
  Duration convergence{};       // from the last write or change of the network, for all of them
};

[[nodiscard]] ReplicationOutcome run_with_state(const Schedule& schedule);

}  // namespace gossipod::sim::schedules
