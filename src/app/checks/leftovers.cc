#include "app/checks/leftovers.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossipod::app {
namespace {

constexpr std::chrono::seconds inspection_pause_max{5};

}  // namespace

void Leftovers::add(const Command& command, ProcessTree tree, ProcessTree::Outcome outcome) {
  keep_pipes(command, tree.root());
  tree.end(outcome, is_full(command, outcome));
  if (!tree.prune()) return;
  trees_.emplace(command, std::move(tree));
  last_added_ = Poller::now();
  inspect_later();
}

std::vector<pid_t> Leftovers::survivors(const Command& command) {
  std::vector<pid_t> groups;
  for (auto [each, last] = trees_.equal_range(command); each != last; ++each) {
    each->second.prune();
    if (const pid_t group = each->second.survivor()) groups.push_back(group);
  }
  return groups;
}

void Leftovers::keep_pipes(const Command& command, Process& root) {
  constexpr int per_command_max = 4;
  runtime::Fd output = std::move(root.output()), errors = std::move(root.errors());
  if ((!output && !errors) || pipes_.size() >= piped_max_ ||
      std::ranges::count(pipes_, command, &Pipes::command) >= per_command_max)
    return;
  const auto pipes = pipes_.emplace(pipes_.end(), poller_);
  pipes->command = command;
  pipes->output = std::move(output);
  pipes->errors = std::move(errors);
  discard(pipes);
}

void Leftovers::discard(std::list<Pipes>::iterator pipes) {
  std::string text;
  read_or_close(pipes->output, text);
  read_or_close(pipes->errors, text);
  if (!pipes->output && !pipes->errors) {
    pipes_.erase(pipes);
    return;
  }
  pipes->wait.start(Poller::Time::max(), {{pipes->output.get()}, {pipes->errors.get()}},
                    [this, pipes] { discard(pipes); });
}

// The pause after it grows with its cost, so that many processes do not delay the checks.
void Leftovers::inspect() {
  const Poller::Time started = Poller::now();
  ProcessGroups groups;
  for (auto each = trees_.begin(); each != trees_.end();)
    each = each->second.inspect(groups) ? std::next(each) : trees_.erase(each);
  earliest_inspection_ =
      started + std::min<Duration>(20 * (Poller::now() - started), inspection_pause_max);
  next_inspection_ = Poller::Time::max();
  if (!trees_.empty()) inspect_later();
}

void Leftovers::inspect_later() {
  const auto pause = std::clamp<Duration>((Poller::now() - last_added_) / 2,
                                          std::chrono::milliseconds{5}, inspection_pause_max);
  next_inspection_ =
      std::min(next_inspection_, std::max(earliest_inspection_, Poller::after(pause)));
  wait_.start(next_inspection_, {}, [this] { inspect(); });
}

}  // namespace gossipod::app
