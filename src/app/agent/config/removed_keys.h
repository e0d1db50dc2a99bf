// The ids of the keys that rotations have removed, in one file of the state folder. A member that
// no longer finds its stored keys, because a name, port or path has changed, would otherwise return
// to the configured key that its cluster has removed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/agent/config/key_store.h"

namespace gossipod::app::agent {

// Records a change of a member's keys, given as ids. `keyring_file` may be empty. Does nothing
// without a writable state folder.
void record_key_change(const std::vector<std::string>& before,
                       const std::vector<std::string>& after, const std::string& keyring_file);

// False if the record cannot be read.
[[nodiscard]] bool has_removed_key(const Keyring& keys);

// Fails if one of the keys was removed from any keyring. `source` says where they come from.
[[nodiscard]] Result<void> check_not_removed(const Keyring& keys, std::string_view source);

// Fails if one of the file's keys was removed from this same file, so that it is an old copy.
[[nodiscard]] Result<void> check_not_restored(const Keyring& keys, const std::string& keyring_file);

}  // namespace gossipod::app::agent
