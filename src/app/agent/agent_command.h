// `gossipod agent`: from its words to its exit code.
#pragma once

#include <span>
#include <string>

#include "app/agent/config/state_files.h"

namespace gossipod::app::agent {

// The words behind "agent", and the keys of the environment or of systemd. No other thread may run.
[[nodiscard]] int run_agent(std::span<const std::string> words, const Keyring& credentials);

}  // namespace gossipod::app::agent
