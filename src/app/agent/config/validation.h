// `gossipod agent -validate`: checks the settings without opening a socket or writing a file.
#pragma once

#include <string>

#include "app/agent/config/node_setup.h"

namespace gossipod::app::agent {

// The effective settings as a JSON config file, with secrets hidden.
[[nodiscard]] Result<std::string> validate(const Settings& settings, const NodeSetup& setup);

}  // namespace gossipod::app::agent
