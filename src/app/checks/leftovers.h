// Leftovers: the processes that outlive the run of a command check.
//
// Background processes of a finished command must not get SIGPIPE, so their output is discarded.
// A killed command survives if it belongs to another user or waits for a dead mount. It is counted
// until it ends, and nothing waits for it. Both are kept by command, so a reload resets no limit.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <list>
#include <memory>
#include <string>
#include <vector>

#include "app/os/poller.h"
#include "app/os/process.h"

namespace gossipod::app {

class Leftovers {
 public:
  using Command = std::vector<std::string>;

  // Keeps the pipes of at most `piped_max` runs open.
  Leftovers(Poller& poller, std::size_t piped_max) : poller_{poller}, piped_max_{piped_max} {}

  void add_finished(const Command& command, Process& process, Duration took);
  void kill(const Command& command, std::unique_ptr<Process> process);
  // The jobs of the runs whose killed processes have not ended.
  [[nodiscard]] std::vector<pid_t> survivors(const Command& command) const;

 private:
  struct Run {
    explicit Run(Poller& poller) : wait{poller} {}

    Command command;
    pid_t killed_job = 0;   // 0 if none of its processes is known to have survived a kill
    bool finished = false;  // by itself, so its background processes may stay
    std::unique_ptr<Process> process;  // until it is reaped
    runtime::Fd output, errors;
    Poller::Time since = Poller::now();
    Poller::Wait wait;
  };
  using Place = std::list<Run>::iterator;

  Place add(const Command& command, Process& process);
  void update(Place run);

  Poller& poller_;
  const std::size_t piped_max_;
  std::list<Run> runs_;
};

}  // namespace gossipod::app
