#include "app/checks/leftovers.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossipod::app {

void Leftovers::add(const Command& command, ProcessTree tree) {
  constexpr int piped_per_command_max = 4;
  int piped = 0, same_piped = 0, same_failed = 0;
  for (const Run& other : runs_) {
    const bool has_pipe = other.output || other.errors;
    if (has_pipe) ++piped;
    if (other.command != command) continue;
    if (has_pipe) ++same_piped;
    if (other.tree.failed_with_background()) ++same_failed;
  }
  const auto run = runs_.emplace(runs_.end(), poller_, std::move(tree));
  Process& root = run->tree.root();
  run->command = command;
  run->finished = root.exited().has_value();
  run->output = std::move(root.output());
  run->errors = std::move(root.errors());
  run->tree.end(same_failed);
  if (std::cmp_greater_equal(piped, piped_max_) ||
      (run->finished && same_piped >= piped_per_command_max)) {
    run->output = {};
    run->errors = {};
  }
  update(run);
}

std::vector<pid_t> Leftovers::survivors(const Command& command) const {
  std::vector<pid_t> groups;
  for (const Run& run : runs_) {
    if (run.command != command) continue;
    if (const pid_t group = run.tree.survivor()) {
      groups.push_back(group);
    } else if (!run.finished) {  // its open pipe reveals a process that the kill has missed
      groups.push_back(run.tree.group());
    }
  }
  return groups;
}

void Leftovers::update(Place run) {
  std::string discarded;
  read_or_close(run->output, discarded);
  read_or_close(run->errors, discarded);
  // Output may be frequent, and must not cause a search of /proc each time.
  if (const Poller::Time now = Poller::now(); now >= run->next_poll) {
    const auto pause = std::clamp<Duration>((now - run->since) / 2, std::chrono::milliseconds{5},
                                            std::chrono::seconds{5});
    run->next_poll = run->tree.update() ? Poller::after(pause) : Poller::Time::max();
  }
  if (run->next_poll == Poller::Time::max() && !run->output && !run->errors) {
    runs_.erase(run);
    return;
  }
  run->wait.start(run->next_poll, {{run->output.get()}, {run->errors.get()}},
                  [this, run] { update(run); });
}

}  // namespace gossipod::app
