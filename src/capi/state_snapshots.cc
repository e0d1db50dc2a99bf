// Reads replicated state: snapshots, and cursors over maps, entries and differences.
#include <gossipod/assert.h>
#include <gossipod/limits.h>
#include <gossipod/state.h>

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "capi/failures.h"
#include "capi/node.h"
#include "capi/state_views.h"
#include "capi/texts.h"

using gossipod::Result;
using gossipod::State;
namespace capi = gossipod::capi;

struct gossipod_states {
  gossipod::States all;
  gossipod::States::const_iterator next;
  gossipod_state current;
};

struct gossipod_state_entries {
  State map;  // owns the entries
  State::Iterator next;
  State::Iterator end;
  gossipod_state_entry current{};
};

struct gossipod_state_differences {
  std::vector<gossipod::StateDifference> all;
  std::size_t next = 0;
  gossipod_bytes before{};
  gossipod_bytes after{};
  gossipod_state_difference current{};
};

namespace {

// A key or prefix to search for. An invalid one matches nothing.
Result<std::string_view> search_key_of(const char* key, std::size_t size) {
  return capi::text_of(key, size, {.field = "key", .most = gossipod::limits::state_key_bytes_max});
}

const gossipod_bytes* optional_bytes(const std::optional<std::string>& value,
                                     gossipod_bytes& storage) {
  if (!value) return nullptr;
  storage = capi::bytes_of(*value);
  return &storage;
}

}  // namespace

// --- One snapshot

gossipod_status gossipod_state_take(const gossipod_node* node, const char* member, size_t size,
                                    gossipod_state** state, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr && state != nullptr);
  *state = nullptr;
  return capi::answer(error, [&]() -> Result<void> {
    const auto name = capi::member_of(member, size);
    if (!name) return {};
    if (auto map = node->running().state(*name)) *state = new gossipod_state{*std::move(map)};
    return {};
  });
}

gossipod_state* gossipod_state_copy(const gossipod_state* state) {
  GOSSIPOD_ASSERT(state != nullptr);
  return capi::call_or_default([&] { return new gossipod_state{*state}; });
}

void gossipod_state_free(gossipod_state* state) { delete state; }

gossipod_stamp gossipod_state_stamp(const gossipod_state* state) {
  GOSSIPOD_ASSERT(state != nullptr);
  return capi::stamp_of(state->map.stamp());
}

size_t gossipod_state_count(const gossipod_state* state) {
  GOSSIPOD_ASSERT(state != nullptr);
  return state->map.size();
}

size_t gossipod_state_bytes(const gossipod_state* state) {
  GOSSIPOD_ASSERT(state != nullptr);
  return state->map.bytes();
}

int32_t gossipod_state_get(const gossipod_state* state, const char* key, size_t size,
                           gossipod_bytes* value) {
  GOSSIPOD_ASSERT(state != nullptr);
  return capi::call_or_default([&] {
    const auto wanted = search_key_of(key, size);
    if (!wanted) return 0;
    const State::Iterator found = state->map.find(*wanted);
    if (found == state->map.end()) return 0;
    if (value != nullptr) *value = capi::bytes_of((*found).value);
    return 1;
  });
}

// --- Entries

gossipod_state_entries* gossipod_state_entries_take(const gossipod_state* state, const char* prefix,
                                                    size_t size) {
  GOSSIPOD_ASSERT(state != nullptr);
  return capi::call_or_default([&] {
    const auto start = search_key_of(prefix, size);
    if (!start) return new gossipod_state_entries;
    const gossipod::StateRange range = state->map.prefix(*start);
    return new gossipod_state_entries{.map = state->map, .next = range.begin(), .end = range.end()};
  });
}

const gossipod_state_entry* gossipod_state_entries_next(gossipod_state_entries* entries) {
  GOSSIPOD_ASSERT(entries != nullptr);
  if (entries->next == entries->end) return nullptr;
  const auto [key, value] = *entries->next++;
  entries->current = {.key = capi::bytes_of(key), .value = capi::bytes_of(value)};
  return &entries->current;
}

void gossipod_state_entries_free(gossipod_state_entries* entries) { delete entries; }

// --- Differences

gossipod_state_differences* gossipod_state_differences_take(const gossipod_state* before,
                                                            const gossipod_state* after,
                                                            const char* prefix, size_t size) {
  return capi::call_or_default([&] {
    gossipod::StateChanged change;
    if (before != nullptr) change.before = before->map;
    if (after != nullptr) change.after = after->map;
    auto cursor = std::make_unique<gossipod_state_differences>();
    if (const auto start = search_key_of(prefix, size)) cursor->all = change.differences(*start);
    return cursor.release();
  });
}

const gossipod_state_difference* gossipod_state_differences_next(
    gossipod_state_differences* differences) {
  GOSSIPOD_ASSERT(differences != nullptr);
  if (differences->next == differences->all.size()) return nullptr;
  const gossipod::StateDifference& found = differences->all[differences->next++];
  differences->current = {.key = capi::bytes_of(found.key),
                          .before = optional_bytes(found.before, differences->before),
                          .after = optional_bytes(found.after, differences->after)};
  return &differences->current;
}

void gossipod_state_differences_free(gossipod_state_differences* differences) {
  delete differences;
}

// --- All maps

gossipod_states* gossipod_states_take(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::call_or_default([&] {
    auto cursor = std::make_unique<gossipod_states>();
    cursor->all = node->running().states();
    cursor->next = cursor->all.begin();
    return cursor.release();
  });
}

const gossipod_state* gossipod_states_next(gossipod_states* states, gossipod_bytes* member) {
  GOSSIPOD_ASSERT(states != nullptr);
  if (states->next == states->all.end()) return nullptr;
  const auto& [name, map] = *states->next++;
  if (member != nullptr) *member = capi::bytes_of(name);
  states->current.map = map;
  return &states->current;
}

void gossipod_states_free(gossipod_states* states) { delete states; }
