// Sends the log to syslog with Serf's tag and severities. Avoids syslog(3), which can block.
#pragma once

#include "app/agent/config/settings.h"
#include "app/agent/log/log.h"

namespace gossipod::app::agent {

[[nodiscard]] Result<Log::Listener> open_syslog(const Settings& settings);

}  // namespace gossipod::app::agent
