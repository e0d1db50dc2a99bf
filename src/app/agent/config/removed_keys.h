// The ids of the keys that rotations have removed, in one file of the state folder. An agent that
// no longer finds its stored keys, because a name, port or path has changed, would otherwise return
// to the configured key that its cluster has removed.
#pragma once

#include <string_view>

#include "app/agent/config/key_store.h"

namespace gossipod::app::agent {

// Call after `store` has recorded `keys`. Does nothing without a writable state folder.
void record_removed_keys(const KeyStore& store, KeySpan keys);

// Fails if one of the keys was removed. `source` says where they come from.
[[nodiscard]] Result<void> check_not_removed(const Keyring& keys, std::string_view source);

}  // namespace gossipod::app::agent
