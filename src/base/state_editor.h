// StateEditor: derives one State from another, and compares two. Both take time in proportion to
// the chunks that differ, plus one pointer copy or comparison for each other chunk.
#pragma once

#include <gossipod/state.h>

#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace gossipod {

struct KeyChange {
  std::string_view key;
  std::optional<std::string_view> value;  // nullopt erases the key
  friend bool operator==(const KeyChange&, const KeyChange&) = default;
};

inline namespace v0 {

class StateEditor {
 public:
  // `changes` must be sorted by key, without duplicates, and within the limits for keys and values.
  // The caller checks the size of the result.
  [[nodiscard]] static State apply(const State& state, Stamp stamp,
                                   std::span<const KeyChange> changes);
  [[nodiscard]] static std::vector<StateDifference> compare(const StateRange& before,
                                                            const StateRange& after);
};

}  // namespace v0
}  // namespace gossipod
