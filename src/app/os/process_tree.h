// ProcessTree: one run of a command that is repeated, so that its processes must not pile up. It
// includes children that change their process group, as under timeout(1) or su(1).
//
// A session for each run would be simpler, but it breaks setpgrp() and nice(1) in the command.
#pragma once

#include <sys/types.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>

#include "app/os/process.h"
#include "app/os/process_table.h"

namespace gossipod::app {

class ProcessTree {
 public:
  using Time = std::chrono::steady_clock::time_point;
  enum class Outcome : std::uint8_t { passed, failed, aborted };

  // `root` has been started in its own process group.
  explicit ProcessTree(std::unique_ptr<Process> root) : root_{std::move(root)} {}

  [[nodiscard]] Process& root() { return *root_; }  // until end()
  // Notes the children before they become orphans. Returns when to call it again.
  Time observe();
  // An aborted run is killed with its children in our session. The rest are background processes.
  void end(Outcome outcome, bool kill_background);

  // After end(), both forget what has ended, and return false once nothing is left to track. The
  // first is quick, but may keep too much, and does not notice what the command itself has killed.
  bool prune();
  bool inspect(ProcessGroups& all);

  // A group with a process that has been killed but still exists, or 0.
  [[nodiscard]] pid_t survivor() const;
  // Always false for `passed`, because those background processes are not limited.
  [[nodiscard]] bool has_background_after(Outcome outcome) const;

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
  Outcome outcome_ = Outcome::passed;
};

[[nodiscard]] ProcessTree::Outcome outcome_of(const std::optional<Process::Exit>& exit);

// True if a further run of `command` with this outcome must not keep its background processes. Such
// a process may be a child that hangs, or a service that the command has restarted.
template <class Command>
[[nodiscard]] bool background_is_full(const std::multimap<Command, ProcessTree>& runs,
                                      const Command& command, ProcessTree::Outcome outcome) {
  constexpr int runs_max = 16;
  const auto [first, last] = runs.equal_range(command);
  const auto counts = [&](const auto& each) { return each.second.has_background_after(outcome); };
  return std::count_if(first, last, counts) >= runs_max;
}

}  // namespace gossipod::app
