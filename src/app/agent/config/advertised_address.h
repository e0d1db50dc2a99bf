// Interprets the setting `advertise`.
#pragma once

#include <gossipod/endpoint.h>

#include <optional>

#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// Returns nullopt if the node is to choose its address. Port 0 stands for the bound port. Blocks
// while it resolves a host name.
[[nodiscard]] Result<std::optional<Endpoint>> advertised_address(const Settings& settings,
                                                                 const Endpoint& bind);

}  // namespace gossipod::app::agent
