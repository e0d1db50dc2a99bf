#include "app/os/process_tree.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <vector>

#include "app/os/process_table.h"

namespace gossipod::app {

std::set<pid_t> ProcessTree::current_groups() const {
  std::set<pid_t> groups{group_};
  for (std::vector<pid_t> pending = children_of(group_); !pending.empty();) {
    const pid_t pid = pending.back();
    pending.pop_back();
    if (getpgid(pid) == pid) groups.insert(pid);  // a group that it has only joined is not ours
    for (const pid_t child : children_of(pid)) pending.push_back(child);
  }
  return groups;
}

ProcessTree::Time ProcessTree::observe() {
  const auto pause = std::clamp<Time::duration>(
      (observed_ - started_) / 4, std::chrono::milliseconds{40}, std::chrono::milliseconds{500});
  if (const Time now = std::chrono::steady_clock::now(); now >= observed_ + pause) {
    observed_ = now;
    seen_.merge(current_groups());
  }
  return observed_ + pause;
}

void ProcessTree::end(std::ptrdiff_t failed_runs) {
  const auto exit = root_->exited();
  if (exit && (exit->code() == 0 || failed_runs < failed_runs_max)) {
    failed_with_background_ = exit->code() != 0;
    return;
  }
  killed_ = current_groups();
  root_->abandon();
  for (const pid_t group : killed_) kill(-group, SIGKILL);
}

bool ProcessTree::update() {
  if (root_ && !root_->exited()) return true;
  root_.reset();
  std::erase_if(killed_, [](pid_t each) { return !group_is_running(each); });
  std::erase_if(seen_,
                [this](pid_t each) { return killed_.contains(each) || !group_is_stuck(each); });
  failed_with_background_ = failed_with_background_ && group_is_running(group_);
  return survivor() != 0 || failed_with_background_;
}

pid_t ProcessTree::survivor() const {
  if (!killed_.empty()) return *killed_.begin();
  return seen_.empty() ? 0 : *seen_.begin();
}

}  // namespace gossipod::app
