// Decides whether a configuration keeps unauthenticated hosts out of the agent's cluster.
#pragma once

#include <gossipod/config.h>

#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// Whether a key or TLS protects all traffic that the member sends or accepts.
[[nodiscard]] bool encrypts_everything(const Config& config);

// Applies require_key.
[[nodiscard]] Result<void> check_admission(const Settings& settings, const Config& config);

}  // namespace gossipod::app::agent
