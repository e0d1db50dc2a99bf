// Which members share a host. A partition separates hosts, not members.
//
// A host is an IP address. A tied member is on its agent's host, whatever its own address.
#pragma once

#include <gossipod/member.h>

#include <string_view>

#include "app/services/run_protocol.h"

namespace gossipod::app::agent {

// A cluster on 127.0.0.1 or ::1 simulates one host per member.
[[nodiscard]] inline bool is_simulated_host(const Endpoint& endpoint) {
  return endpoint.is_loopback() && (!endpoint.is_v4() || ip_to_string(endpoint) == "127.0.0.1");
}

[[nodiscard]] inline bool is_on_host_of(const Member& agent, const Endpoint& endpoint,
                                        std::string_view metadata = {}) {
  return (endpoint.ip == agent.endpoint.ip && !is_simulated_host(endpoint)) ||
         tied_agent(metadata) == agent.name;
}

}  // namespace gossipod::app::agent
