// Selects the encryption keys that the agent starts with, from its possible sources.
#pragma once

#include <string>
#include <vector>

#include "app/agent/config/member_keys.h"
#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// `credentials`, from GOSSIPOD_KEY or systemd, are used if the settings provide no key. With
// `read_only`, no file is created. Appends to `warnings`.
[[nodiscard]] Result<MemberKeys> startup_keys(const Settings& settings, const Keyring& credentials,
                                              bool read_only, std::vector<std::string>& warnings);

}  // namespace gossipod::app::agent
