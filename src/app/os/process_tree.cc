#include "app/os/process_tree.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>
#include <vector>

namespace gossipod::app {

void ProcessTree::find_children() {
  std::vector<pid_t> pending{root_->pid()};
  for (const auto& [pid, group] : std::exchange(group_of_, {})) {
    if (const pid_t now = getpgid(pid); now == group || now == pid) pending.push_back(pid);
  }
  while (!pending.empty()) {
    const pid_t pid = pending.back();
    pending.pop_back();
    const pid_t group = getpgid(pid);
    // The root is in our group until it has set its own.
    if (group <= 1 || group == getpgrp() || !group_of_.emplace(pid, group).second) continue;
    for (const pid_t child : children_of(pid)) pending.push_back(child);
  }
}

ProcessTree::Time ProcessTree::observe() {
  const auto pause = std::clamp<Time::duration>(
      (observed_ - started_) / 4, std::chrono::milliseconds{40}, std::chrono::milliseconds{500});
  if (const Time now = std::chrono::steady_clock::now(); now >= observed_ + pause) {
    observed_ = now;
    find_children();
  }
  return observed_ + pause;
}

void ProcessTree::end(Outcome outcome, bool kill_background) {
  outcome_ = outcome;
  const bool aborted = outcome == Outcome::aborted;
  if (aborted || !group_of_.empty()) find_children();
  groups_[root_->pid()].killed = kill_background || aborted;
  for (const auto& [pid, group] : std::exchange(group_of_, {}))
    groups_[group].killed |= kill_background || (aborted && getsid(pid) == getsid(0));
  if (aborted) root_->abandon();
  for (const auto& [id, group] : groups_) {
    if (group.killed) kill(-id, SIGKILL);
  }
}

bool ProcessTree::prune() {
  if (root_ && !root_->exited()) return true;
  root_.reset();
  std::erase_if(groups_, [](const auto& each) { return !group_exists(each.first); });
  return !groups_.empty();
}

bool ProcessTree::inspect(ProcessGroups& all) {
  if (!prune()) return false;
  if (root_) return true;
  for (auto& [id, group] : groups_) group.stuck = all.is_stuck(id);
  std::erase_if(groups_, [&](const auto& each) {
    return !each.second.stuck && (outcome_ == Outcome::passed || !all.is_running(each.first));
  });
  return !groups_.empty();
}

pid_t ProcessTree::survivor() const {
  for (const auto& [id, group] : groups_) {
    if (group.killed || group.stuck) return id;
  }
  return 0;
}

bool ProcessTree::has_background_after(Outcome outcome) const {
  return outcome == outcome_ && outcome != Outcome::passed &&
         std::ranges::any_of(groups_, [](const auto& each) { return !each.second.killed; });
}

ProcessTree::Outcome outcome_of(const std::optional<Process::Exit>& exit) {
  if (!exit) return ProcessTree::Outcome::aborted;
  return exit->code() == 0 ? ProcessTree::Outcome::passed : ProcessTree::Outcome::failed;
}

}  // namespace gossipod::app
