// Settings from GOSSIPOD_<KEY> environment variables.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

using GivenSettings = std::vector<std::pair<const Setting*, Setting::Value>>;

struct Environment {
  GivenSettings given;
  std::vector<std::string> warnings;  // about variables that look misspelled
};

// Skips empty variables, and those of `overridden` settings other than the tags. Removes the
// secrets, so that event handlers do not inherit them. No other thread may run.
[[nodiscard]] Result<Environment> take_environment(const GivenSettings& overridden);

}  // namespace gossipod::app::agent
