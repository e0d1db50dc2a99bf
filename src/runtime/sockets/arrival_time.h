// Computes how long a datagram waited in the socket, to exclude that from round-trip times.
#pragma once

#include <gossipod/time.h>

#include <ctime>

namespace gossipod::runtime {

// Clamps an age that was measured by the wall clock, which may have been stepped in either
// direction.
[[nodiscard]] Duration clamped_age(Duration by_wall_clock, Duration since_last_turn);

[[nodiscard]] Duration difference(const timespec& later, const timespec& earlier);

}  // namespace gossipod::runtime
