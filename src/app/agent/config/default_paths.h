// The places of the agent's state files that no setting names.
#pragma once

#include <unistd.h>

#include <cstdint>
#include <string>

#include "app/agent/config/settings.h"
#include "app/os/state_folder.h"

namespace gossipod::app::agent {

// Empty without a snapshot.
[[nodiscard]] inline std::string beside_snapshot(const Settings& settings,
                                                 const std::string& kind) {
  const std::string& snapshot = settings.snapshot_path;
  return snapshot.empty() || snapshot == "/dev/null" ? "" : snapshot + "." + kind;
}

// Beside the snapshot, or else in the state folder, or empty. A file in the state folder stays in
// use, so that adding a snapshot loses nothing. `port` is the configured gossip port.
[[nodiscard]] inline std::string default_state_path(const Settings& settings,
                                                    const std::string& kind, std::uint16_t port) {
  const std::string beside = beside_snapshot(settings, kind);
  const std::string in_folder = state_folder_file(kind, settings.node_name, port);
  const auto exists = [](const std::string& path) { return access(path.c_str(), F_OK) == 0; };
  return !beside.empty() && (exists(beside) || !exists(in_folder)) ? beside : in_folder;
}

}  // namespace gossipod::app::agent
