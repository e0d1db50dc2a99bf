#include "cluster/join/seed_sources.h"

#include <gossipod/limits.h>

#include <algorithm>

namespace gossipod::cluster {
namespace {

constexpr std::size_t at_once = 8;

}  // namespace

// Returns true if it added a host name.
bool SeedSources::keep(const Seed& seed) {
  if (!seed.place || sources_.size() >= limits::seed_names_max) return false;
  const auto same = [&](const auto& source) { return source->place == *seed.place; };
  if (std::ranges::any_of(sources_, same)) return false;
  sources_.push_back(std::make_shared<Source>());
  sources_.back()->place = *seed.place;
  const bool is_name = !seed.place->host.empty();
  if (!is_name) sources_.back()->found = {seed.place->endpoint};
  return is_name;
}

// The join resolves the name itself; the state machine only needs to learn that a name exists.
void SeedSources::add(const Seed& seed) {
  if (keep(seed)) publish();
}

void SeedSources::replace(const std::vector<Seed>& seeds) {
  const auto before = std::exchange(sources_, {});
  for (const Seed& seed : seeds) keep(seed);
  for (auto& source : sources_) {
    const auto same = [&](const auto& known) { return known->place == source->place; };
    const auto known = std::ranges::find_if(before, same);
    if (known != before.end()) source = *known;
  }
  publish();
  ask();
}

void SeedSources::ask() {
  for (const auto& source : sources_) {
    if (source->resolving || source->place.host.empty()) continue;
    source->resolving = true;
    waiting_.push_back(source);
  }
  start_lookups();
}

void SeedSources::start_lookups() {
  while (!waiting_.empty() && running_ < at_once) {
    const auto source = waiting_.back().lock();
    waiting_.pop_back();
    if (source == nullptr) continue;
    ++running_;
    look_up_(source->place, [this, weak = std::weak_ptr{source}](const auto& found) {
      --running_;
      if (const auto live = weak.lock()) {
        live->resolving = false;
        if (found) live->found = *found;
        publish();
      }
      start_lookups();
    });
  }
}

void SeedSources::publish() const {
  std::vector<Endpoint> all;
  for (const auto& source : sources_) {
    all.insert(all.end(), source->found.begin(), source->found.end());
  }
  publish_(all);
}

}  // namespace gossipod::cluster
