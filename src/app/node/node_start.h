// Startup steps shared by the commands that run a node.
#pragma once

#include <gossipod/gossipod.h>

namespace gossipod::app {

// Retries briefly if the port is in use; see app/net/start_retry.h.
[[nodiscard]] Result<Gossipod> start_node(const Config& config, const Parts& parts);

// Raises the soft descriptor limit to the hard limit. Each connection needs a descriptor, and the
// common soft limit of 1,024 exists only for programs that use select(2).
void take_all_descriptors();

}  // namespace gossipod::app
