// ProcessTree: one run of a command that is repeated, so that its processes must not pile up. It
// includes children that change their process group, as under timeout(1) or su(1).
//
// A session for each run would be simpler, but it breaks setpgrp() and nice(1) in the command.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <map>
#include <memory>

#include "app/os/process.h"
#include "app/os/process_table.h"

namespace gossipod::app {

class ProcessTree {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // `root` has been started in its own process group.
  explicit ProcessTree(std::unique_ptr<Process> root) : root_{std::move(root)} {}

  [[nodiscard]] Process& root() { return *root_; }  // until end()
  // Notes the children before they become orphans. Returns when to call it again.
  Time observe();
  // Kills a root that is still running, with its children in our session. The rest are background
  // processes. They stay, unless this run has failed and too many `failed_runs` have kept theirs.
  void end(std::ptrdiff_t failed_runs);

  // After end(), both forget what has ended, and return false once nothing is left to track. The
  // first is quick, but may keep too much, and does not notice what the command itself has killed.
  bool prune();
  bool inspect(ProcessGroups& all);

  // A group with a process that has been killed but still exists, or 0.
  [[nodiscard]] pid_t survivor() const;
  [[nodiscard]] bool failed_with_background() const;

 private:
  struct Group {
    bool killed = false;  // by us
    bool stuck = false;
  };

  void find_children();

  std::unique_ptr<Process> root_;  // until it is reaped
  Time started_ = std::chrono::steady_clock::now();
  Time observed_ = started_;
  std::map<pid_t, pid_t> group_of_;  // the known processes, until end()
  std::map<pid_t, Group> groups_;    // from then on
  bool failed_ = false;
};

}  // namespace gossipod::app
