// ProcessTree: one run of a command that is repeated, so that its processes must not pile up. It
// includes children that change their process group, as under timeout(1) or su(1).
//
// Orphans are found by their ProcessMark. A login session resets that, so children are also noted
// while the command runs. A session for each run would break setpgrp() and nice(1) in the command.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/os/process.h"
#include "app/os/process_table.h"

namespace gossipod::app {

class ProcessTree {
 public:
  using Time = std::chrono::steady_clock::time_point;
  enum class Outcome : std::uint8_t { passed, failed, aborted };

  // Like Process::start().
  [[nodiscard]] int start(std::vector<std::string> argv, Process::Options options);

  [[nodiscard]] Process& root() { return *root_; }  // until end()
  // Notes the children before they become orphans. Returns when to call it again.
  Time observe();
  // An aborted run is killed with its children in our session. The rest are background processes.
  void end(Outcome outcome);

  // After end(), both forget what has ended, and return false once nothing is left to track. The
  // first is quick, but may keep too much, and notices neither orphans nor stuck processes.
  bool prune();
  bool inspect(ProcessTable& table);
  void kill_background();

  [[nodiscard]] Outcome outcome() const { return outcome_; }
  // A group with a process that has been killed but still exists, or 0.
  [[nodiscard]] pid_t survivor() const;
  // As of the last inspection. Those of a run that has passed are not tracked.
  [[nodiscard]] bool has_background() const;

 private:
  struct Group {
    bool killed = false;                            // by us
    std::optional<ProcessTable::GroupState> state;  // once inspected
    std::vector<pid_t> processes;                   // as far as they are known
  };

  void find_children();
  void add(pid_t pid, pid_t group);
  void kill_group(pid_t group);

  std::unique_ptr<Process> root_ = std::make_unique<Process>();  // until it is reaped
  std::optional<ProcessMark> mark_;                              // while processes may have it
  bool seemed_empty_ = false;                                    // at the last inspection
  Time started_ = std::chrono::steady_clock::now();
  Time observed_ = started_;
  std::map<pid_t, pid_t> group_of_;  // the known processes, until end()
  std::map<pid_t, Group> groups_;    // from then on
  Outcome outcome_ = Outcome::passed;
};

[[nodiscard]] ProcessTree::Outcome outcome_of(const std::optional<Process::Exit>& exit);

}  // namespace gossipod::app
