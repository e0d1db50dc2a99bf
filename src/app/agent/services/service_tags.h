// The value of the agent's services tag, and whether it fits. An empty value means no tag.
#pragma once

#include <gossipod/serf/types.h>

#include <cstdint>
#include <string>
#include <vector>

#include "app/agent/services/maintenance.h"

namespace gossipod::app::agent {

[[nodiscard]] std::string current_services_tag(std::vector<Service> services,
                                               const Maintenance& maintenance);
// What the agent advertises before any check has run.
[[nodiscard]] std::string initial_services_tag(Definitions services, Maintenance maintenance);
// The room that it needs until a reload.
[[nodiscard]] std::string longest_services_tag(Definitions services,
                                               const Maintenance& maintenance);

// Fails if the services do not fit beside `tags`, and names the first one that does not.
Result<void> check_services_fit(Definitions services, const Maintenance& maintenance,
                                const serf::Tags& tags, std::uint8_t protocol);

}  // namespace gossipod::app::agent
