// Reads the settings for a reload.
#pragma once

#include "app/agent/config/command_line.h"
#include "app/agent/config/node_setup.h"

namespace gossipod::app::agent {

// Fails like -validate, also for settings that take effect only after a restart. The notes name
// those that have changed.
[[nodiscard]] Result<Settings> reload_settings(const CommandLine& command_line,
                                               const Settings& running, const NodeSetup& setup);

}  // namespace gossipod::app::agent
