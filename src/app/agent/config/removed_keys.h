// Finds a key rotation that another key store of this user has recorded, so that a removed key does
// not return when a member's name, port or snapshot changes.
#pragma once

#include <optional>
#include <string>

#include "app/agent/config/key_store.h"

namespace gossipod::app::agent {

struct FoundKeys {
  std::string path;
  StoredKeys stored;
};

// The newest store that was written after the file `own`, has held all of `keys`, and has removed
// one of them or has another primary key.
[[nodiscard]] std::optional<FoundKeys> find_rotation(const Keyring& keys, const std::string& own);

// Lets find_rotation() find a store outside the state folder, if that folder is writable.
void link_key_store(const std::string& path);

}  // namespace gossipod::app::agent
