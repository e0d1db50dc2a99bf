#include "app/agent/scripts/script_queue.h"

#include <algorithm>
#include <utility>

namespace gossipod::app::agent {
namespace {

bool is_membership_job(const ScriptJob& job) { return job.event && !job.event->members.empty(); }

bool is_same_kind(const ScriptJob& one, const ScriptJob& other) {
  return one.event && other.event ? one.event->kind == other.event->kind : one.event == other.event;
}

std::size_t job_bytes(const ScriptJob& job) {
  if (is_membership_job(job)) return 0;
  if (job.event)
    return ScriptQueue::event_overhead + job.event->name.size() + job.event->payload.size();
  std::size_t bytes = 0;
  for (const ServiceChange& change : job.services) {
    bytes += ScriptQueue::event_overhead + change.name.size() + change.node.size();
    for (const auto* tags : {&change.tags_before, &change.tags_after}) {
      for (const std::string& tag : *tags) bytes += sizeof(std::string) + tag.size();
    }
  }
  return bytes;
}

}  // namespace

void ScriptQueue::set_configured(const std::vector<EventScript>& scripts) {
  for (auto& [name, command] : commands_)
    command.retired = std::ranges::count(scripts, name, &EventScript::command) == 0;
}

bool ScriptQueue::push(ScriptJob job) {
  constexpr std::size_t batch_max = 256;
  Command& command = commands_[job.command];
  const std::size_t bytes = job_bytes(job);
  if (!command.entries.empty() && command.bytes + bytes > bytes_max) return false;
  command.bytes += bytes;
  if (!job.event && command.entries.size() > (command.running ? 1U : 0U)) {
    ScriptJob& last = command.entries.back().job;
    if (!last.event && last.services.size() < batch_max &&
        !follows_another(command, job, last.event_number + 1)) {
      last.services.insert(last.services.end(), job.services.begin(), job.services.end());
      last.merged_numbers.push_back(job.event_number);
      command.entries.back().bytes += bytes;
      return true;
    }
  }
  if (is_membership_job(job)) {
    ++command.membership_jobs;
    membership_events_.insert(job.event_number);
  }
  command.entries.push_back({std::move(job), next_position_++, bytes});
  return true;
}

bool ScriptQueue::has_room_for_membership() const {
  return std::ranges::all_of(commands_, [](const auto& command) {
    return command.second.membership_jobs < membership_events_max;
  });
}

bool ScriptQueue::follows_another(const Command& command, const ScriptJob& job,
                                  std::uint64_t from) const {
  for (const auto& [name, other] : commands_) {
    if (&other == &command || (!command.retired && !other.retired)) continue;
    for (const Entry& entry : other.entries) {
      if (entry.job.event_number >= job.event_number) break;
      if (entry.job.event_number >= from && is_same_kind(entry.job, job)) return true;
    }
  }
  return false;
}

bool ScriptQueue::may_start(const Command& command) const {
  if (command.running) return false;
  const Entry& first = command.entries.front();
  if (serial_) {
    return std::ranges::none_of(commands_, [&](const auto& other) {
      return other.second.running || other.second.entries.front().position < first.position;
    });
  }
  if (is_membership_job(first.job)) return first.job.event_number == *membership_events_.begin();
  return !follows_another(command, first.job);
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
  finished.bytes -= finished.entries.front().bytes;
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
