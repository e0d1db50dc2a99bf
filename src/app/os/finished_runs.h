// FinishedRuns: tracks and limits the processes that outlive the runs of repeated commands.
//
// A killed process survives if it belongs to another user or waits for a dead mount. A background
// process may be a probe that hangs, or a service that the command has restarted. The oldest run
// may have started a slow service, and the newest a replacement, so the limit applies to those
// between.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/os/process_tree.h"

namespace gossipod::app {

// The output of background processes is read for this many runs of one command.
inline constexpr int piped_runs_max = 4;
// The pause after each read of that output, so that an endless writer cannot keep us busy.
inline constexpr std::chrono::milliseconds discard_pause{20};

class FinishedRuns {
 public:
  using Command = std::vector<std::string>;

  // Ends the run; see ProcessTree::end(). Returns true if it needs an inspection.
  bool add(const Command& command, ProcessTree run, ProcessTree::Outcome outcome);
  // Searches /proc, and kills background processes beyond the limit. Returns true if runs remain.
  bool inspect();
  // A process group for each run whose killed processes have not ended.
  [[nodiscard]] std::vector<pid_t> survivors(const Command& command);
  // Not empty from when the command reaches the limit until it has fallen to half of it.
  [[nodiscard]] std::string limit_warning(const Command& command) const;

 private:
  std::map<Command, std::vector<ProcessTree>> runs_;  // oldest first
  std::set<Command> at_limit_;
  ProcessTable table_;
};

}  // namespace gossipod::app
