// What this program is made of: its version, its transports, and the libraries it was built with.
#pragma once

#include <string>

namespace gossipod::app {

// Lines without the last one's end.
[[nodiscard]] std::string version_text();

}  // namespace gossipod::app
