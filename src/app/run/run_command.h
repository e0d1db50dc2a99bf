// `gossipod run`: starts a service, is its member, and tells the others how it ended: 0 is a
// goodbye, and so is an end that was asked for; anything else is a death.
//
// Threads: the service is waited for on the caller's; signals, joins and checks have one each.
#pragma once

#include "app/run/run_options.h"

namespace gossipod::app {

// The exit code of the process: the service's; 127 if there is no such command, 126 if it cannot be
// executed, 1 if there could be no member.
[[nodiscard]] int run_service(const RunOptions& options);

}  // namespace gossipod::app
