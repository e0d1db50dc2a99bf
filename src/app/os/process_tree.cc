#include "app/os/process_tree.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <iterator>
#include <utility>
#include <vector>

namespace gossipod::app {
namespace {

bool is_zombie_or_gone(pid_t pid) {
  const auto status = process_status(pid);
  return status ? status->zombie : getpgid(pid) < 0;
}

}  // namespace

int ProcessTree::start(std::vector<std::string> argv, Process::Options options) {
  options.lock_limit = marked_lock_limit();
  if (options.lock_limit) mark_ = options.lock_limit->rlim_cur;
  return root_->start(std::move(argv), std::move(options));
}

void ProcessTree::find_children() {
  std::vector<pid_t> known{root_->pid()};
  for (const auto& [pid, group] : group_of_) {
    if (const pid_t now = getpgid(pid); now == group || now == pid) known.push_back(pid);
  }
  group_of_ = groups_of_family(std::move(known));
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

void ProcessTree::kill_group(pid_t group) {
  if (!std::exchange(groups_[group].killed, true)) kill(-group, SIGKILL);
}

void ProcessTree::add(pid_t pid, pid_t group) {
  groups_[group].processes.push_back(pid);
  if (outcome_ == Outcome::aborted && getsid(pid) == getsid(0)) kill_group(group);
}

void ProcessTree::end(Outcome outcome) {
  outcome_ = outcome;
  if (outcome == Outcome::passed) mark_.reset();
  const bool aborted = outcome == Outcome::aborted;
  if (aborted || !group_of_.empty()) find_children();
  if (aborted) root_->abandon();
  groups_[root_->pid()].killed = aborted;
  for (const auto& [pid, group] : std::exchange(group_of_, {})) add(pid, group);
}

bool ProcessTree::prune() {
  if (root_ && root_->exited()) root_.reset();
  std::erase_if(groups_, [](const auto& each) { return !group_exists(each.first); });
  return root_ || mark_ || !groups_.empty();
}

bool ProcessTree::inspect(ProcessTable& table) {
  using enum ProcessTable::GroupState;
  if (!prune()) return false;
  for (const pid_t pid : mark_ ? table.marked(*mark_) : std::vector<pid_t>{}) {
    if (const pid_t group = getpgid(pid); group > 1 && group != getpgrp()) add(pid, group);
  }
  for (auto& [id, group] : groups_) {
    group.state = table.state_of(id);
    group.processes = table.members(id);
  }
  std::erase_if(groups_, [&](const auto& each) {
    const Group& group = each.second;
    return group.state == ended || (outcome_ == Outcome::passed && group.state != stuck);
  });
  // One search can miss a process that forks and exits meanwhile.
  if (std::exchange(seemed_empty_, groups_.empty()) && groups_.empty()) mark_.reset();
  return root_ || mark_ || !groups_.empty();
}

void ProcessTree::kill_background() {
  std::vector<pid_t> known;
  for (const auto& [id, group] : groups_)
    std::ranges::copy(group.processes, std::back_inserter(known));
  for (const auto& [pid, group] : groups_of_family(std::move(known))) add(pid, group);
  for (const auto& [id, group] : groups_) kill_group(id);
}

pid_t ProcessTree::survivor() const {
  for (const auto& [id, group] : groups_) {
    if (!group.killed && group.state != ProcessTable::GroupState::stuck) continue;
    if (group.processes.empty() || !std::ranges::all_of(group.processes, is_zombie_or_gone))
      return id;
  }
  return root_ ? root_->pid() : 0;
}

bool ProcessTree::has_background() const {
  return outcome_ != Outcome::passed && std::ranges::any_of(groups_, [](const auto& each) {
           return each.second.state && !each.second.killed;
         });
}

ProcessTree::Outcome outcome_of(const std::optional<Process::Exit>& exit) {
  if (!exit) return ProcessTree::Outcome::aborted;
  return exit->code() == 0 ? ProcessTree::Outcome::passed : ProcessTree::Outcome::failed;
}

}  // namespace gossipod::app
