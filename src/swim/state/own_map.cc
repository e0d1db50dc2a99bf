#include "swim/state/own_map.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

namespace gossipod::swim {
namespace {

// A generation is an epoch and these random bits, so that two runs in one epoch rarely share it.
constexpr unsigned generation_random_bits = 20;
constexpr std::uint64_t generation_epoch_max =
    (wire::generation_limit >> generation_random_bits) - 1;

Result<void> check_state_entries(const StateBatch& batch) {
  for (const auto& [key, value] : batch.changes()) {
    if (key.empty()) return Error{Errc::invalid_config, "key", "must not be empty"};
    if (key.size() > limits::state_key_bytes_max) {
      return over_limit("key", key.size(), limits::state_key_bytes_max);
    }
    if (value && value->size() > limits::state_value_bytes_max) {
      return over_limit("value", value->size(), limits::state_value_bytes_max);
    }
  }
  return {};
}

// Leaves out what the map already has.
std::vector<KeyChange> effective_changes(const State& map, const StateBatch& batch) {
  std::vector<KeyChange> changes;
  for (const auto& [key, value] : batch.changes()) {
    const auto found = map.find(key);
    if (found == map.end() ? value.has_value() : value != (*found).value) {
      changes.push_back({key, value});
    }
  }
  if (!batch.clears()) return changes;
  for (const StateEntry entry : map) {
    if (!batch.changes().contains(entry.key)) changes.push_back({entry.key, std::nullopt});
  }
  std::ranges::sort(changes, {}, &KeyChange::key);
  return changes;
}

}  // namespace

void OwnMap::begin(Duration wall_clock) {
  const std::int64_t milliseconds = wall_clock / std::chrono::milliseconds{1};
  const std::uint64_t given = context_.config.state_generation;
  const std::uint64_t epoch =
      given != 0 ? given : static_cast<std::uint64_t>(std::max<std::int64_t>(milliseconds, 1));
  publish(std::min(epoch, limits::state_generation_max));
}

Result<Stamp> OwnMap::update(const StateBatch& batch) {
  if (auto checked = check_state_entries(batch); !checked) return checked.error();
  const State before = replicas_.own().map.value_or(State{});
  const std::vector<KeyChange> changes = effective_changes(before, batch);
  if (changes.empty()) return before.stamp();
  const Stamp stamp{before.stamp().generation, before.stamp().version + 1};
  State after = StateEditor::apply(before, stamp, changes);
  if (after.size() > limits::state_keys_max) {
    return over_limit("state", after.size(), limits::state_keys_max, "keys");
  }
  if (after.bytes() > limits::state_map_bytes_max) {
    return over_limit("state", after.bytes(), limits::state_map_bytes_max);
  }
  replicas_.set_own(std::move(after), changes);
  return stamp;
}

void OwnMap::on_stamp(TimePoint now, Stamp known) {
  if (known <= replicas_.own().stamp) return;
  to_refute_ = std::max(known, to_refute_.value_or(known));
  on_deadline(now);
}

void OwnMap::on_deadline(TimePoint now) {
  if (!to_refute_ || refute_at_ > now) return;
  const std::uint64_t generation = to_refute_->generation;
  to_refute_.reset();
  if (!replicas_.own().live) return;
  const std::uint64_t epoch = generation >> generation_random_bits;
  if (epoch == generation_epoch_max) {
    return context_.reporter.tell_limited(now, Fact::Level::error, Fact::Id::state_exhausted,
                                          {{"generation", generation}});
  }
  refute_at_ = now + std::chrono::seconds{1};
  context_.reporter.count(Counter::state_refutations);
  publish(epoch + 1);
}

void OwnMap::publish(std::uint64_t epoch) {
  const std::uint64_t generation =
      epoch << generation_random_bits | context_.rng.below(1U << generation_random_bits);
  const State map = replicas_.own().map.value_or(State{});
  replicas_.set_own(StateEditor::apply(map, {generation, map.stamp().version}, {}), std::nullopt);
}

}  // namespace gossipod::swim
