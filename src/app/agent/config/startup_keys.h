// Selects the encryption keys that the agent starts with, from its three possible sources.
#pragma once

#include <string>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/config/state_files.h"

namespace gossipod::app::agent {

// `credentials`, from GOSSIPOD_KEY or systemd, are used if the settings provide no key. With
// `read_only`, no file is created. Appends to `warnings`.
[[nodiscard]] Result<Keyring> startup_keys(const Settings& settings, const Keyring& credentials,
                                           bool read_only, std::vector<std::string>& warnings);

}  // namespace gossipod::app::agent
