// Runs work that may block and cannot be cancelled, away from the loop of the checks.
#pragma once

#include <functional>

namespace gossipod::app {

// Returns 0 or an errno value. `work` must own everything that it uses.
[[nodiscard]] int start_detached_thread(std::function<void()> work);

}  // namespace gossipod::app
