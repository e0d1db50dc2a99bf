// The places of the agent's state files that no setting names.
#pragma once

#include <string>
#include <string_view>

#include "app/agent/config/settings.h"
#include "app/os/file_lock.h"

namespace gossipod::app::agent {

// Beside the snapshot, or else in the state folder, or empty. A file in the state folder stays in
// use, so that adding a snapshot loses nothing.
[[nodiscard]] std::string default_state_path(const Settings& settings, const std::string& kind,
                                             std::string_view extension = ".json");

// The same for state that stays in memory on a host without a writable state folder. It has no
// extension, so that the folder can also be a -config-dir.
[[nodiscard]] std::string optional_state_path(const Settings& settings, const std::string& kind);

// An agent holds it while it closes its ports and records its last events, and while it reads the
// snapshot and opens its ports. So its successor cannot miss those records.
[[nodiscard]] runtime::Fd lock_snapshot(const Settings& settings);

}  // namespace gossipod::app::agent
