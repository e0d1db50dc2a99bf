// The entry point of `gossipod agent`.
#pragma once

#include <string>
#include <vector>

namespace gossipod::app::agent {

// `words` follow "agent". Returns the exit code. No other thread may run.
[[nodiscard]] int run_agent(std::vector<std::string> words);

}  // namespace gossipod::app::agent
