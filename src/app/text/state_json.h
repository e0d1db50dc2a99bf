// Replicated state as JSON, in the same form for the HTTP API and for all commands.
#pragma once

#include <gossipod/state.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "app/text/event_json.h"

namespace gossipod::app {

// Describes a map without its content.
struct StateSummary {
  Stamp stamp{};
  std::uint64_t keys = 0;
  std::uint64_t bytes = 0;
};

[[nodiscard]] std::optional<StateSummary> summary_of(const std::optional<State>& state);

// The generation is a string, because many JSON readers round large numbers.
[[nodiscard]] Json stamp_json(std::string_view node, Stamp stamp);
// Without a map, all fields except "node" are null.
[[nodiscard]] Json state_summary_json(std::string_view node,
                                      const std::optional<StateSummary>& summary);
[[nodiscard]] Json state_event_json(std::string_view node,
                                    const std::optional<StateSummary>& summary);

[[nodiscard]] Json state_entry_json(const StateEntry& entry);
// The same form as entries. A deleted key has the value null.
[[nodiscard]] Json state_changes_json(std::span<const StateDifference> differences);

}  // namespace gossipod::app
