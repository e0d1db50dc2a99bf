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
  std::vector<std::string> warnings;                      // about unknown variables
  std::vector<std::pair<const Setting*, Error>> invalid;  // errors, unless flags override them
};

// Skips empty variables. Removes the secrets, so that event handlers do not inherit them. No other
// thread may run.
[[nodiscard]] Environment take_environment();

}  // namespace gossipod::app::agent
