// Leftovers: the processes that outlive the runs of repeated commands, such as health checks.
//
// Each run is one process group. A killed group survives if it belongs to another user or waits for
// a dead mount, so callers ask for survivors() before they repeat a command.
//
// Threads: any. No call waits for a process.
#pragma once

#include <sys/types.h>

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "app/os/process.h"

namespace gossipod::app {

class Leftovers {
 public:
  using Command = std::vector<std::string>;

  // Ends a run. Its process group is killed unless the command has `finished` by itself. Further
  // output is discarded, so that background processes get no SIGPIPE.
  void add(const Command& command, std::unique_ptr<Process> run, bool finished);
  // The process groups of the command that were killed but have not ended.
  [[nodiscard]] std::vector<pid_t> survivors(const Command& command);

 private:
  std::mutex mutex_;
  std::multimap<Command, pid_t> killed_;
  // Each thread that discards output holds one of these.
  std::multimap<Command, std::weak_ptr<void>> readers_;
};

}  // namespace gossipod::app
