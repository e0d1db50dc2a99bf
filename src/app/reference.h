// `gossipod help --json`: the option tables, for tools that generate documentation or config files.
#pragma once

#include <string>

namespace gossipod::app {

[[nodiscard]] std::string option_reference();

}  // namespace gossipod::app
