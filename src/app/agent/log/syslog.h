// The log for syslog, with Serf's tag and severities. Not by syslog(3), which waits for the daemon.
#pragma once

#include "app/agent/config/settings.h"
#include "app/agent/log/log.h"

namespace gossipod::app::agent {

[[nodiscard]] Result<Log::Listener> open_syslog(const Settings& settings);

}  // namespace gossipod::app::agent
