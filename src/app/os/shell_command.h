// Shell: runs a user's shell command with a timeout and captures its output.
//
// Threads: any. The call blocks, for up to `late_output_wait` beyond the shell's exit.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "app/os/process.h"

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
  struct Killed {
    pid_t job = 0;
    bool finished = false;           // the command ended by itself, after it had killed a child
    std::unique_ptr<Process> shell;  // until it is reaped
    [[nodiscard]] bool has_ended();
  };

  [[nodiscard]] bool has_survivor(const std::string& command);
  void await_end(const std::string& command, Killed killed);

  std::mutex mutex_;
  // By command. A process survives SIGKILL if it is another user's, or waits for a dead mount.
  std::multimap<std::string, Killed> survivors_;
};

}  // namespace gossipod::app
