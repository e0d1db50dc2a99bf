// Startup steps shared by the commands that run a node.
#pragma once

#include <gossipod/gossipod.h>

namespace gossipod::app {

// Retries briefly if the port is in use. Wipes the keys in `config`, so that only the node has
// them.
[[nodiscard]] Result<Gossipod> start_node(Config& config, const Parts& parts);

// Raises the soft descriptor limit to the hard limit. Each connection needs a descriptor, and the
// common soft limit of 1,024 exists only for programs that use select(2).
void raise_descriptor_limit();

}  // namespace gossipod::app
