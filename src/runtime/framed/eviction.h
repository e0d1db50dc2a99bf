// Which packet connection a full pool closes.
#pragma once

#include <gossipod/time.h>

#include <cstdint>

#include "base/rng.h"
#include "runtime/framed/packet_connection.h"

namespace gossipod::runtime {

// How much a connection is needed. The lowest is evicted first.
enum class Need : std::uint8_t { none, idle, busy, regular, loses_packets, now };

// Returns null if the need for every connection exceeds `most`.
[[nodiscard]] PacketConnection* least_needed(TimePoint now, PacketConnections& connections,
                                             Need most, Rng& rng);

}  // namespace gossipod::runtime
