// Generates the schedule of a seed: one to three faults of different families, then a crash.
#pragma once

#include "schedule.h"

namespace gossipod::sim::schedules {

[[nodiscard]] Schedule generate(std::uint64_t seed,
                                PacketTransport transport = PacketTransport::udp);

}  // namespace gossipod::sim::schedules
