#include "app/os/process_tree.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>
#include <vector>

namespace gossipod::app {

void ProcessTree::find_children() {
  // Each process comes with the group that it or its parent had.
  std::vector<std::pair<pid_t, pid_t>> pending{group_of_.begin(), group_of_.end()};
  pending.emplace_back(root_->pid(), root_->pid());
  group_of_.clear();
  while (!pending.empty()) {
    const auto [pid, inherited] = pending.back();
    pending.pop_back();
    const pid_t group = getpgid(pid);
    // A group that it has only joined may belong to others.
    if (group != pid && group != inherited) continue;
    if (!group_of_.emplace(pid, group).second) continue;
    for (const pid_t child : children_of(pid)) pending.emplace_back(child, group);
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

void ProcessTree::end(std::ptrdiff_t failed_runs) {
  // A failed command may have given up on a child that hangs, or may have restarted its service.
  constexpr int failed_runs_max = 16;
  const auto exit = root_->exited();
  if (!exit || !group_of_.empty()) find_children();
  failed_ = !exit || exit->code() != 0;
  const bool kills_all = failed_ && failed_runs >= failed_runs_max;
  groups_[root_->pid()].killed = kills_all || !exit;
  for (const auto& [pid, group] : std::exchange(group_of_, {}))
    groups_[group].killed |= kills_all || (!exit && getsid(pid) == getsid(0));
  if (!exit) root_->abandon();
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
    return !each.second.stuck && (!failed_ || !all.is_running(each.first));
  });
  return !groups_.empty();
}

pid_t ProcessTree::survivor() const {
  for (const auto& [id, group] : groups_) {
    if (group.killed || group.stuck) return id;
  }
  return 0;
}

bool ProcessTree::failed_with_background() const {
  return failed_ &&
         std::ranges::any_of(groups_, [](const auto& each) { return !each.second.killed; });
}

}  // namespace gossipod::app
