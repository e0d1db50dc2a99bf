// Runs a user's shell command with a timeout and captures its output.
//
// Threads: any. The call blocks, for up to `late_output_wait` beyond the shell's exit.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "runtime/sockets/fd.h"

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

// Reads on while background processes of the command live, so that they get no SIGPIPE. The
// reading thread holds `token` until it ends, so that the caller can count such threads.
void discard_rest(runtime::Fd output, runtime::Fd errors, std::shared_ptr<void> token = nullptr);

}  // namespace gossipod::app
