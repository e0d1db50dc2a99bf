// ScriptProcess: one run of a shell command, in a process group of its own.
//
// Threads: the io_context's.
#pragma once

#include <gossipod/error.h>
#include <sys/types.h>

#include <asio/io_context.hpp>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

class ScriptProcess {
 public:
  struct Outcome {
    std::string failure;  // "exit status 3"; empty: it ended with 0
    std::string output;   // stdout and stderr, the last output_bytes_max
    bool truncated = false;
  };
  static constexpr std::size_t output_bytes_max = 8192;

  ScriptProcess() = default;
  ~ScriptProcess();  // kills the group, if the shell still runs
  ScriptProcess(const ScriptProcess&) = delete;
  ScriptProcess& operator=(const ScriptProcess&) = delete;

  // Once.
  Result<void> start(asio::io_context& io, const std::string& command,
                     std::vector<std::string> environment, std::string_view input);
  // To the whole group, of which nothing outlives the shell then.
  void end(int signal);
  // After a SIGCHLD. None: the shell still runs.
  [[nodiscard]] std::optional<Outcome> reap();

 private:
  struct Output;
  std::shared_ptr<Output> output_;
  pid_t pid_ = 0;
  bool ending_ = false;
};

}  // namespace gossipod::app
