// Leftovers: the processes that outlive the run of a command check.
//
// Background processes of a finished command must not get SIGPIPE, so their output is discarded.
// FinishedRuns is inspected on a timer. Both are kept by command, so a reload resets no limit.
#pragma once

#include <cstddef>
#include <list>

#include "app/os/finished_runs.h"
#include "app/os/poller.h"

namespace gossipod::app {

class Leftovers {
 public:
  using Command = FinishedRuns::Command;

  // Keeps the pipes of at most `piped_max` runs open.
  Leftovers(Poller& poller, std::size_t piped_max) : poller_{poller}, piped_max_{piped_max} {}
  ~Leftovers() { runs_.inspect(); }  // kills the orphans of cancelled runs

  // Ends the run; see ProcessTree::end().
  void add(const Command& command, ProcessTree tree, ProcessTree::Outcome outcome);
  [[nodiscard]] FinishedRuns& runs() { return runs_; }

 private:
  struct Pipes {
    explicit Pipes(Poller& poller) : wait{poller} {}

    Command command;
    runtime::Fd output, errors;
    Poller::Wait wait;
  };

  void keep_pipes(const Command& command, Process& root);
  void discard(std::list<Pipes>::iterator pipes);
  void inspect();
  void inspect_later();

  Poller& poller_;
  const std::size_t piped_max_;
  std::list<Pipes> pipes_;
  FinishedRuns runs_;
  Poller::Time last_added_;
  Poller::Time earliest_inspection_;
  Poller::Time next_inspection_ = Poller::Time::max();
  Poller::Wait wait_{poller_};
};

}  // namespace gossipod::app
