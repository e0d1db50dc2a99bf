// Leftovers: the processes that outlive the run of a command check.
//
// Background processes of a finished command must not get SIGPIPE, so their output is discarded.
// A killed command survives if it belongs to another user or waits for a dead mount. It is counted
// until it ends, and nothing waits for it. Both are kept by command, so a reload resets no limit.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <list>
#include <string>
#include <utility>
#include <vector>

#include "app/os/poller.h"
#include "app/os/process_tree.h"

namespace gossipod::app {

class Leftovers {
 public:
  using Command = std::vector<std::string>;

  // Keeps the pipes of at most `piped_max` runs open.
  Leftovers(Poller& poller, std::size_t piped_max) : poller_{poller}, piped_max_{piped_max} {}

  // Ends the run; see ProcessTree::end().
  void add(const Command& command, ProcessTree tree);
  // A process group for each run whose killed processes have not ended.
  [[nodiscard]] std::vector<pid_t> survivors(const Command& command) const;

 private:
  struct Run {
    Run(Poller& poller, ProcessTree processes) : tree{std::move(processes)}, wait{poller} {}

    Command command;
    ProcessTree tree;
    bool finished = false;  // by itself
    runtime::Fd output, errors;
    Poller::Time since = Poller::now();
    Poller::Time next_poll = since;
    Poller::Wait wait;
  };
  using Place = std::list<Run>::iterator;

  void update(Place run);

  Poller& poller_;
  const std::size_t piped_max_;
  std::list<Run> runs_;
};

}  // namespace gossipod::app
