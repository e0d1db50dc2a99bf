// Converts the agent's settings to the library's configuration: resolves names, reads state files.
#pragma once

#include <gossipod/config.h>
#include <gossipod/serf/types.h>

#include "app/agent/config/member_keys.h"
#include "app/agent/config/settings.h"
#include "app/agent/config/state_files.h"

namespace gossipod::app::agent {

struct NodeSetup {
  Config config;
  serf::Options options;
  std::vector<std::string> warnings;
  bool has_credentials = false;  // a key came from GOSSIPOD_KEY or from systemd
  decltype(MemberKeys::on_event) keys_on_event{};
};

// `credentials` are used if the settings provide no key. With `read_only`, no file is created.
[[nodiscard]] Result<NodeSetup> node_setup(const Settings& settings, const Keyring& credentials,
                                           bool read_only = false);

// Formats the library's error as Serf does, with the origin of the setting.
[[nodiscard]] Error start_error(const Settings& settings, const Error& refusal);

}  // namespace gossipod::app::agent
