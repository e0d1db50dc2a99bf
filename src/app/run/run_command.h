// `gossipod run`: starts a service and runs a cluster member for it. If the service exits with 0
// or on request, the member leaves gracefully; any other exit is announced as a failure.
//
// Threads: the caller waits for the service; signals, joins and health checks each have a thread.
#pragma once

#include "app/run/run_options.h"

namespace gossipod::app {

// Returns the service's exit code, 127 if the command is not found, 126 if it cannot be executed,
// or 1 if the node cannot start.
[[nodiscard]] int run_service(RunOptions& options);

}  // namespace gossipod::app
