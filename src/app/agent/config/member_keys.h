// The keys that an agent or a fleet member of `run` starts with, and where their changes go.
#pragma once

#include <gossipod/serf/types.h>

#include <string>

#include "app/agent/config/key_store.h"

namespace gossipod::app::agent {

struct MemberKeys {
  Keyring keys;
  decltype(serf::Options::keyring_writer) writer;
  std::string overriding_file;  // set if it lacks a configured key, as it does after a rotation
};

struct KeyPlaces {
  std::string keyring_file;  // if the user has named one
  std::string option;        // that names it
  std::string store;         // the path of the KeyStore, which serves otherwise
};

// Stored keys replace the configured ones. With `read_only`, no file is created.
[[nodiscard]] Result<MemberKeys> member_keys(const Keyring& configured, const KeyPlaces& places,
                                             bool read_only = false);

}  // namespace gossipod::app::agent
