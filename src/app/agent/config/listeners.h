// Compares the agent's listening addresses with each other, without opening any.
#pragma once

#include <gossipod/endpoint.h>

#include <optional>

#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// Drops each address that another one of the same interface includes: a config file may repeat or
// widen an address of the systemd unit. Uses no DNS, because a reload calls it.
void merge_listeners(Settings& settings);

// Finds invalid addresses, and ports and files that two settings claim. Blocks on DNS.
[[nodiscard]] Result<void> check_listeners(const Settings& settings,
                                           const std::optional<Endpoint>& gossip);

}  // namespace gossipod::app::agent
