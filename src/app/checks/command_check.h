// The command health check: runs a program or a shell command, and judges its exit status.
#pragma once

#include <memory>

#include "app/checks/check.h"
#include "app/checks/check_loop.h"

namespace gossipod::app {

// Passes on exit status 0. A timeout or a cancellation kills the command with its children.
[[nodiscard]] std::unique_ptr<CheckRun> start_command_check(CheckLoop& loop,
                                                            const CheckDefinition& check,
                                                            CheckRun::Done done);

}  // namespace gossipod::app
