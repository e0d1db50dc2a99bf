#include "app/agent/scripts/script_queue.h"

#include <algorithm>
#include <utility>

namespace gossipod::app::agent {
namespace {

bool is_membership_job(const ScriptJob& job) { return job.event && !job.event->members.empty(); }

}  // namespace

bool ScriptQueue::push(ScriptJob job) {
  constexpr std::size_t batch_max = 256;
  Command& command = commands_[job.command];
  if (!job.event && command.entries.size() > (command.running ? 1U : 0U)) {
    ScriptJob& last = command.entries.back().job;
    if (!last.event && last.services.size() < batch_max) {
      last.services.insert(last.services.end(), job.services.begin(), job.services.end());
      return true;
    }
  }
  if (is_membership_job(job)) {
    ++command.membership_jobs;
    membership_events_.insert(job.event_number);
  } else if (command.entries.size() - command.membership_jobs >= events_max) {
    return false;
  }
  command.entries.push_back({std::move(job), next_position_++});
  return true;
}

bool ScriptQueue::has_room_for_membership() const {
  return std::ranges::all_of(
      commands_, [](const auto& command) { return command.second.membership_jobs < events_max; });
}

bool ScriptQueue::may_start(const Command& command) const {
  if (command.running) return false;
  const Entry& first = command.entries.front();
  if (serial_) {
    return std::ranges::none_of(commands_, [&](const auto& other) {
      return other.second.running || other.second.entries.front().position < first.position;
    });
  }
  return !is_membership_job(first.job) || first.job.event_number == *membership_events_.begin();
}

std::optional<ScriptJob> ScriptQueue::start_next() {
  for (auto& [name, command] : commands_) {
    if (!may_start(command)) continue;
    command.running = true;
    return command.entries.front().job;
  }
  return std::nullopt;
}

void ScriptQueue::finish(const std::string& command) {
  Command& finished = commands_.at(command);
  if (const ScriptJob& job = finished.entries.front().job; is_membership_job(job)) {
    --finished.membership_jobs;
    membership_events_.erase(membership_events_.find(job.event_number));
  }
  finished.running = false;
  finished.entries.pop_front();
  if (finished.entries.empty()) commands_.erase(command);
}

std::map<std::string, std::size_t> ScriptQueue::clear() {
  std::map<std::string, std::size_t> counts;
  for (const auto& [name, command] : commands_) counts[name] = command.entries.size();
  commands_.clear();
  membership_events_.clear();
  return counts;
}

}  // namespace gossipod::app::agent
