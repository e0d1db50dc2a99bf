#include "app/agent/diagnostics/recorder.h"

#include <array>
#include <utility>

#include "app/agent/catalog/limits.h"

namespace gossipod::app::agent {
namespace {

// These estimates include container and allocator overhead.
std::size_t step_bytes(const Step& step) { return sizeof(Step) + 64 + step.by.size(); }
std::size_t name_bytes(const std::string& name) { return 144 + name.size(); }

}  // namespace

const char* kind_name(Step::Kind kind) {
  constexpr std::array names{"join",   "leave",   "dead",     "suspect",      "alive",
                             "update", "refuted", "conflict", "probe_failed", "confirmed"};
  return names[static_cast<std::size_t>(kind)];
}

void Recorder::add(const std::string& member, Step step) {
  const auto [place, is_new] = members_.try_emplace(member);
  if (place->second.size() == client_limits::steps_per_member) drop_oldest(place);
  bytes_ += step_bytes(step) + (is_new ? name_bytes(member) : 0);
  place->second.push_back(entries_.insert(entries_.end(), {&place->first, std::move(step)}));
  while (bytes_ > client_limits::recorder_bytes)
    drop_oldest(members_.find(*entries_.front().member));
}

void Recorder::drop_oldest(Members::iterator member) {
  auto& own = member->second;
  bytes_ -= step_bytes(own.front()->step);
  entries_.erase(own.front());
  own.erase(own.begin());
  if (2 * own.size() < own.capacity()) own.shrink_to_fit();
  if (!own.empty()) return;
  bytes_ -= name_bytes(member->first);
  members_.erase(member);
}

std::vector<Step> Recorder::history(std::string_view member) const {
  std::vector<Step> steps;
  if (const auto found = members_.find(member); found != members_.end()) {
    for (const auto& entry : found->second) steps.push_back(entry->step);
  }
  return steps;
}

}  // namespace gossipod::app::agent
