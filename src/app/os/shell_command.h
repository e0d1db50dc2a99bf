// Runs a user's shell command with a timeout and captures its output.
//
// Threads: any. The call blocks, for up to `late_output_wait` beyond the shell's exit.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <cstddef>
#include <functional>
#include <string>

namespace gossipod::app {

struct ShellLimits {
  Duration longest{};               // the timeout
  std::size_t bytes_max = 0;        // more output kills the command; the result is then longer
  std::function<bool()> stopped{};  // polled; true kills the command
};

// Returns the command's stdout; its stdin is empty. Errc::system: it could not be started, exited
// with a non-zero status, timed out or was stopped.
[[nodiscard]] Result<std::string> run_in_shell(const std::string& command,
                                               const ShellLimits& bounds);

}  // namespace gossipod::app
