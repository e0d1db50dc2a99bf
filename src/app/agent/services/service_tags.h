// The tags that the agent derives from its services and drains, and whether they fit.
#pragma once

#include <gossipod/serf/types.h>

#include <cstdint>
#include <vector>

#include "app/agent/services/maintenance.h"

namespace gossipod::app::agent {

[[nodiscard]] serf::Tags service_tags(std::vector<Service> services,
                                      const Maintenance& maintenance);
// What the agent advertises before any check has run.
[[nodiscard]] serf::Tags initial_service_tags(Definitions services, Maintenance maintenance);
// The room that they need until a reload or another drain of a tied member.
[[nodiscard]] serf::Tags longest_service_tags(Definitions services, Maintenance maintenance);

// Fails if the services do not fit beside `tags`, and names the first one that does not.
Result<void> check_services_fit(Definitions services, const Maintenance& maintenance,
                                const serf::Tags& tags, std::uint8_t protocol);

}  // namespace gossipod::app::agent
