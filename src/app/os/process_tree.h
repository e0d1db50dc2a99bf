// ProcessTree: one run of a command that is repeated, so that its processes must not pile up. It
// includes children that change their process group, as under timeout(1) or su(1).
//
// A session for each run would be simpler, but it breaks setpgrp() and nice(1) in the command.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <memory>
#include <set>

#include "app/os/process.h"

namespace gossipod::app {

class ProcessTree {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // A failed command may have given up on a child that hangs, or may have started a daemon. This
  // many runs of one command may keep such background processes.
  static constexpr int failed_runs_max = 16;

  // `root` has been started in its own process group.
  explicit ProcessTree(std::unique_ptr<Process> root) : root_{std::move(root)} {}

  [[nodiscard]] Process& root() { return *root_; }  // until end()
  // Notes the groups of the children before they become orphans. Returns when to call it again.
  Time observe();
  // Kills everything if the root is still running. Otherwise background processes stay, unless the
  // root has failed and `failed_runs` other runs, too many, have kept theirs.
  void end(std::ptrdiff_t failed_runs);
  // After end(): forgets what has ended. Returns false once nothing is left to track.
  bool update();

  [[nodiscard]] pid_t group() const { return group_; }
  // A group with a process that has been killed, by us or by the command, but still exists; else 0.
  [[nodiscard]] pid_t survivor() const;
  [[nodiscard]] bool failed_with_background() const { return failed_with_background_; }

 private:
  [[nodiscard]] std::set<pid_t> current_groups() const;

  std::unique_ptr<Process> root_;  // until it is reaped
  pid_t group_ = root_->pid();
  Time started_ = std::chrono::steady_clock::now();
  Time observed_ = started_;
  std::set<pid_t> seen_{group_};
  std::set<pid_t> killed_;
  bool failed_with_background_ = false;
};

}  // namespace gossipod::app
