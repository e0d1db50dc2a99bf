// Reaps orphaned processes when this process is a container's init (PID 1) or a subreaper.
//
// The kernel makes an orphan a child of the main thread, whereas a Process is a child of the thread
// that started it. The command therefore moves to another thread, and the main thread waits for its
// own children only. It cannot take an exit status that a Process needs.
#pragma once

#include <functional>

#include "app/os/signals.h"

namespace gossipod::app {

// Runs `command`, which handles `signals`. Call it on the main thread before any other thread
// starts. Returns the command's exit code, or exits with it if this process adopts orphans.
[[nodiscard]] int run_reaping_orphans(Signals::Set signals, const std::function<int()>& command);

}  // namespace gossipod::app
