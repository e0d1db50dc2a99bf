#include "app/agent/catalog/service_feed.h"

#include "app/net/on_io.h"

namespace gossipod::app::agent {

std::array<ServiceFeed::Place, 2> ServiceFeed::places_of(const ServiceChange& change) {
  return {{{change.name, change.node, std::nullopt},
           {change.name, change.host(), change.address.port}}};
}

bool ServiceFeed::must_wait(const ServiceChange& change) const {
  const bool is_blind = view_.isolated || view_.in_doubt;
  if (is_blind && change.node != own_name_) return true;
  if (change.before) return false;
  // A new instance follows the removal of the one whose place it takes. Those of other members
  // are uncertain while the agent is blind.
  const auto [member, address] = places_of(change);
  return vacated_.contains(member) || (!is_blind && vacated_.contains(address));
}

void ServiceFeed::hold(const ServiceChange& change) {
  if (!held_.emplace(change.key(), change).second || change.after) return;
  for (const Place& place : places_of(change)) vacated_.insert(place);
}

std::optional<ServiceChange> ServiceFeed::take_held(const ServiceChange::Key& key) {
  auto entry = held_.extract(key);
  if (!entry) return std::nullopt;
  if (!entry.mapped().after) {
    for (const Place& place : places_of(entry.mapped())) vacated_.erase(vacated_.find(place));
  }
  return std::move(entry.mapped());
}

void ServiceFeed::expect(const Changes& removals) {
  for (const ServiceChange& removal : removals) {
    hold(removal);
    expected_.emplace(removal.key(), removal);
  }
  if (!removals.empty()) await_returns();
}

void ServiceFeed::add(const Changes& changes, Time happened) {
  const bool had_removals = !vacated_.empty();
  Changes ready;
  for (ServiceChange change : changes) {
    if (auto earlier = take_held(change.key())) {
      if (awaits_returns_ && !earlier->after) await_returns();  // more may follow
      earlier->merge(change);
      change = *earlier;
    }
    if (const auto removal = expected_.find(change.key()); removal != expected_.end()) {
      change.before.reset();
      change.tags_before.clear();
      if (!change.after) change = removal->second;
    }
    if (change.is_empty()) continue;
    if (must_wait(change)) {
      hold(change);
    } else {
      ready.push_back(std::move(change));
    }
  }
  report(std::move(ready), happened);
  if (had_removals && vacated_.empty()) release();
}

void ServiceFeed::on_view(const View& view) {
  if (std::exchange(view_, view).isolated && !view.isolated) await_returns();
  release();
}

void ServiceFeed::await_returns() {
  awaits_returns_ = true;
  call_after(timer_, return_time_, [this] {
    awaits_returns_ = false;
    release();
  });
}

void ServiceFeed::release() {
  Changes ready;
  const auto take_due = [&](bool removals) {
    const std::size_t first = ready.size();
    for (const auto& [key, change] : held_) {
      if (change.after.has_value() != removals && !must_wait(change)) ready.push_back(change);
    }
    for (std::size_t at = first; at < ready.size(); ++at) take_held(ready[at].key());
  };
  if (!awaits_returns_) take_due(/*removals=*/true);
  take_due(/*removals=*/false);
  report(std::move(ready), std::chrono::steady_clock::now());
}

void ServiceFeed::report(Changes changes, Time happened) {
  for (const ServiceChange& change : changes) expected_.erase(change.key());
  if (!changes.empty()) sink_(std::move(changes), happened);
}

}  // namespace gossipod::app::agent
