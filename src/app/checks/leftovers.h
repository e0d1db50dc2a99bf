// Leftovers: the processes that outlive the run of a command check.
//
// Background processes of a finished command must not get SIGPIPE, so their output is discarded.
// A killed command survives if it belongs to another user or waits for a dead mount. It is counted
// until it ends, and nothing waits for it. Both are kept by command, so a reload resets no limit.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <list>
#include <map>
#include <string>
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
  void add(const Command& command, ProcessTree tree, ProcessTree::Outcome outcome);
  [[nodiscard]] bool is_full(const Command& command, ProcessTree::Outcome outcome) const {
    return background_is_full(trees_, command, outcome);
  }
  // A process group for each run whose killed processes have not ended.
  [[nodiscard]] std::vector<pid_t> survivors(const Command& command);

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
  std::multimap<Command, ProcessTree> trees_;
  Poller::Time last_added_;
  Poller::Time earliest_inspection_;
  Poller::Time next_inspection_ = Poller::Time::max();
  Poller::Wait wait_{poller_};
};

}  // namespace gossipod::app
