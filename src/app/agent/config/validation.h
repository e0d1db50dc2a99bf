// The checks that precede the agent's start, and the output of `gossipod agent -validate`.
#pragma once

#include <string>

#include "app/agent/config/node_setup.h"

namespace gossipod::app::agent {

// Finds the errors that can be found without listening on a socket or writing a file.
[[nodiscard]] Result<void> check_startup(const Settings& settings, const Result<NodeSetup>& setup);
// Reads the TLS files, if the settings use TLS.
[[nodiscard]] Result<void> check_tls_files(const Settings& settings, const Config& config);
// For -validate: the errors that a start finds when it creates the node and joins.
[[nodiscard]] Result<void> check_later_steps(const Settings& settings);

// The effective settings as a JSON config file, with secrets hidden.
[[nodiscard]] std::string effective_settings(const Settings& settings, const Config& config);

}  // namespace gossipod::app::agent
