// What each process that is a member does at its beginning.
#pragma once

#include <gossipod/gossipod.h>

namespace gossipod::app {

// Waits a moment for its port: see app/net/start_retry.h.
[[nodiscard]] Result<Gossipod> start_patiently(const Config& config, const Parts& parts);

// Each connection takes one. Whoever starts us often has a soft limit of 1,024 for programs that
// use select(2), and means the hard one for all others.
void take_all_descriptors();

}  // namespace gossipod::app
