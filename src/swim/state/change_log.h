// ChangeLog: the keys of one map that changed recently, with the version of their last change.
// Together with the current map it yields a delta from any version that it covers. Whoever is
// further behind gets the whole map, so discarding entries is always safe, and a delete needs no
// tombstone.
#pragma once

#include <gossipod/state.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/state_editor.h"

namespace gossipod::swim {

class ChangeLog {
 public:
  // Forgets everything up to this version.
  void reset(std::uint64_t version);
  // `map` is the result of the sorted `changes`.
  void add(const State& map, std::span<const KeyChange> changes);
  // The changes that lead from `version` to `map`, sorted, or nullopt if the log is too short. The
  // views are valid until the log or the map changes.
  [[nodiscard]] std::optional<std::vector<KeyChange>> since(const State& map,
                                                            std::uint64_t version) const;

 private:
  struct Entry {
    std::uint64_t version = 0;
    std::string key;
  };
  std::vector<Entry> entries_;  // oldest first, one per key
  std::uint64_t oldest_ = 0;    // the lowest version from which a delta is complete
};

}  // namespace gossipod::swim
