// Builds the records that bring a reader up to date. They borrow from the replica and the name.
#pragma once

#include <optional>
#include <string_view>

#include "swim/state/replica.h"
#include "wire/state_frame.h"

namespace gossipod::swim {

[[nodiscard]] wire::StateRecord notice_of(std::string_view owner, const Replica& replica);
[[nodiscard]] wire::StateRecord snapshot_of(std::string_view owner, const State& map);
// Returns nullopt if the log does not reach back to `base`.
[[nodiscard]] std::optional<wire::StateRecord> delta_of(std::string_view owner,
                                                        const Replica& replica, Stamp base);

// How this node describes its replica in a pull request.
[[nodiscard]] wire::PullEntry pull_entry_of(std::string_view owner, const Replica& replica);
// The response to such an entry, or nullopt if this replica is not newer.
[[nodiscard]] std::optional<wire::StateRecord> record_for(const wire::PullEntry& entry,
                                                          const Replica& replica);

}  // namespace gossipod::swim
