// NodeSetup: the settings as the library takes them, with names resolved and state files read.
#pragma once

#include <gossipod/config.h>
#include <gossipod/serf/types.h>

#include "app/agent/config/settings.h"
#include "app/agent/config/state_files.h"

namespace gossipod::app::agent {

struct NodeSetup {
  Config config;
  serf::Options options;
};

// `credentials` count where the settings lead to no key.
[[nodiscard]] Result<NodeSetup> node_setup(const Settings& settings, const Keyring& credentials);

// The library's refusal, in Serf's words and with the place of the setting.
[[nodiscard]] Error start_error(const Settings& settings, const Error& refusal);

}  // namespace gossipod::app::agent
