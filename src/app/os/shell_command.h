// Shell: runs a user's shell command with a timeout and captures its output.
//
// Threads: any. The call blocks, for up to `late_output_wait` beyond the shell's exit.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <cstddef>
#include <functional>
#include <string>

#include "app/os/leftovers.h"

namespace gossipod::app {

struct ShellLimits {
  Duration longest{};               // the timeout
  std::size_t bytes_max = 0;        // more output kills the command; the result is then longer
  std::function<bool()> stopped{};  // polled; true kills the command
};

class Shell {
 public:
  // Returns the command's stdout; its stdin is empty. Errc::system: it could not be started, exited
  // with a non-zero status, timed out or was stopped, or its previous run could not be killed.
  [[nodiscard]] Result<std::string> run(const std::string& command, const ShellLimits& bounds);

 private:
  // Returns false if a killed process of the command survives.
  bool await_killed(const Leftovers::Command& command);

  Leftovers leftovers_;
};

}  // namespace gossipod::app
