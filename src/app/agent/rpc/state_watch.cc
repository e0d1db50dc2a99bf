#include "app/agent/rpc/state_watch.h"

#include <utility>

#include "app/agent/rpc/records.h"

namespace gossipod::app::agent::rpc {
namespace {

std::optional<std::uint64_t> generation_of(const std::optional<State>& state) {
  return state ? std::optional{state->stamp().generation} : std::nullopt;
}

}  // namespace

StateWatch::StateWatch(std::optional<std::string> member, std::string prefix, const Serf& node)
    : member_{std::move(member)}, prefix_{std::move(prefix)}, node_{node} {
  if (member_) on_changed(*member_);
  for (const auto& held : node_.states()) on_changed(held.first);
}

void StateWatch::on_changed(const std::string& member) {
  if (member_ && member != *member_) return;
  if (queued_.insert(member).second) queue_.push_back(member);
}

std::optional<StateRecord> StateWatch::next() {
  while (!queue_.empty()) {
    StateChanged change{.member = std::move(queue_.front())};
    queue_.pop_front();
    queued_.erase(change.member);
    if (auto seen = seen_.extract(change.member)) change.before = std::move(seen.mapped());
    change.after = node_.state(change.member);  // the events may lag behind a completed write
    if (change.after) seen_.emplace(change.member, *change.after);

    StateRecord record = state_record(change, prefix_);
    const bool is_first = member_ && !std::exchange(started_, true);  // sent even without a map
    if (is_first || generation_of(change.before) != generation_of(change.after) ||
        !record.set.empty() || !record.remove.empty())
      return record;
  }
  return std::nullopt;
}

}  // namespace gossipod::app::agent::rpc
