// The keys that an agent or a fleet member of `run` starts with, and where their changes go.
#pragma once

#include <gossipod/serf/types.h>

#include <functional>
#include <string>

#include "app/agent/config/key_store.h"

namespace gossipod::app::agent {

struct MemberKeys {
  Keyring keys;
  decltype(serf::Options::keyring_writer) writer;
  std::string notice;  // says which source of keys is ignored, if any
  // Set if `keys` override a keyring file, and must then get the member's events. The file stays
  // until another member's join proves the keys right, so that a mistake can be undone.
  std::function<void(const serf::Event&)> on_event{};
};

struct KeyPlaces {
  std::string keyring_file;  // if the user has named one
  std::string option;        // that names it
  std::string store;         // the path of the KeyStore, which serves otherwise
  std::string_view source;   // of the configured keys, for messages
  std::string member;        // the own name
};

// Stored keys replace the configured ones, until one of these is new.
// With `read_only`, no file is created.
[[nodiscard]] Result<MemberKeys> member_keys(const Keyring& configured, const KeyPlaces& places,
                                             bool read_only = false);

}  // namespace gossipod::app::agent
