#include "app/os/finished_runs.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace gossipod::app {
namespace {

// For each command and outcome.
constexpr std::size_t oldest_runs_kept = 32;
constexpr std::size_t newest_runs_kept = 32;
constexpr std::size_t runs_kept = oldest_runs_kept + newest_runs_kept;

std::vector<std::size_t> runs_with_background(const std::vector<ProcessTree>& runs,
                                              ProcessTree::Outcome outcome) {
  std::vector<std::size_t> indexes;
  for (std::size_t at = 0; at < runs.size(); ++at) {
    if (runs[at].outcome() == outcome && runs[at].has_background()) indexes.push_back(at);
  }
  return indexes;
}

}  // namespace

bool FinishedRuns::add(const Command& command, ProcessTree run, ProcessTree::Outcome outcome) {
  run.end(outcome);
  if (!run.prune()) return false;
  runs_[command].push_back(std::move(run));
  return true;
}

bool FinishedRuns::inspect() {
  table_.expire();
  for (auto& [command, runs] : runs_) {
    for (ProcessTree& run : std::exchange(runs, {})) {
      if (run.inspect(table_)) runs.push_back(std::move(run));
    }
    std::size_t count = 0;
    for (const auto outcome : {ProcessTree::Outcome::failed, ProcessTree::Outcome::aborted}) {
      const auto indexes = runs_with_background(runs, outcome);
      for (std::size_t at = oldest_runs_kept; at + newest_runs_kept < indexes.size(); ++at)
        runs[indexes[at]].kill_background();
      count = std::max(count, indexes.size());
    }
    if (count >= runs_kept) at_limit_.insert(command);
    if (count <= runs_kept / 2) at_limit_.erase(command);
  }
  std::erase_if(runs_, [](const auto& each) { return each.second.empty(); });
  return !runs_.empty();
}

std::vector<pid_t> FinishedRuns::survivors(const Command& command) {
  std::vector<pid_t> groups;
  const auto found = runs_.find(command);
  if (found == runs_.end()) return groups;
  for (ProcessTree& run : found->second) {
    run.prune();
    if (const pid_t group = run.survivor()) groups.push_back(group);
  }
  return groups;
}

std::string FinishedRuns::limit_warning(const Command& command) const {
  if (!at_limit_.contains(command)) return {};
  return "too many runs have left background processes; any excess is killed";
}

}  // namespace gossipod::app
