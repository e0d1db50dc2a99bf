// Reads the settings for a reload.
#pragma once

#include "app/agent/config/command_line.h"

namespace gossipod::app::agent {

// Fails like -validate, also for settings that take effect only after a restart. The notes name
// those that have changed. `encrypted` is true if the agent was started with a key.
[[nodiscard]] Result<Settings> reload_settings(const CommandLine& command_line,
                                               const Settings& running, bool encrypted);

}  // namespace gossipod::app::agent
