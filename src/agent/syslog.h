// The log for syslog, with Serf's tag and severities. Not by syslog(3), which waits for the daemon.
#pragma once

#include "agent/config/settings.h"
#include "agent/log.h"

namespace gossipod::agent {

[[nodiscard]] Result<Log::Listener> open_syslog(const Settings& settings);

}  // namespace gossipod::agent
