#include "app/agent/scripts/known_instances.h"

#include <utility>

namespace gossipod::app::agent {

Result<void> KnownInstances::open(const Settings& settings) {
  constexpr const char* kind = "instances";
  auto stored = ScriptJournal::read(settings, kind);
  if (!stored) return stored.error();
  for (auto& [number, entry] : stored->entries) {
    entry.handlers = {HandlerProgress{}};  // a crash may have interrupted its cancellation
    numbers_[entry.change.key()] = last_number_ = number;
  }
  journal_.open(settings, std::move(stored->entries), kind);
  return {};
}

void KnownInstances::on_reported(const ServiceChange& change) {
  if (!change.after) {
    if (const auto known = numbers_.extract(change.key()))
      journal_.cancel({.command = {}, .event = {}, .event_number = known.mapped()});
    return;
  }
  ServiceChange removal = change;
  removal.before = std::exchange(removal.after, std::nullopt);
  removal.tags_before = std::exchange(removal.tags_after, {});
  const auto number = numbers_.try_emplace(change.key(), ++last_number_).first->second;
  journal_.add(number, {.change = std::move(removal), .handlers = {HandlerProgress{}}});
}

std::vector<ServiceChange> KnownInstances::removals() const {
  std::vector<ServiceChange> all;
  for (const auto& [number, entry] : journal_.entries()) all.push_back(entry.change);
  return all;
}

}  // namespace gossipod::app::agent
