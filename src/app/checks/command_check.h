// The command health check: runs a program or a shell command, and judges its exit status.
//
// Threads: blocks the caller.
#pragma once

#include <memory>

#include "app/checks/check.h"
#include "app/checks/check_timer.h"

namespace gossipod::app {

// Passes on exit status 0. A timeout or a cancellation kills the command's process group.
// Pass the same `readers` for each run: its use count limits the threads that read the output of
// background processes.
[[nodiscard]] CheckResult check_command(const CheckDefinition& check, const CheckTimer& timer,
                                        const std::shared_ptr<void>& readers);

}  // namespace gossipod::app
