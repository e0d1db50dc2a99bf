// A shell command of the user's: what it prints, or why it failed. It never outlives its time.
//
// Threads: waits on the caller's, which must live longer.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <cstddef>
#include <functional>
#include <string>

namespace gossipod::app {

struct ShellBounds {
  Duration longest{};
  std::size_t bytes_max = 0;        // of what it prints: at the first byte beyond it is ended
  std::function<bool()> stopped{};  // asked now and then: true ends it
};

// What it has printed, with an empty stdin. system: it could not be started, did not end with 0, or
// not in time.
[[nodiscard]] Result<std::string> run_in_shell(const std::string& command,
                                               const ShellBounds& bounds);

}  // namespace gossipod::app
