// Assigns a stored event to the handlers of a restarted agent, whose configuration may have
// changed. Only configured commands run, and a handler whose command was edited continues where it
// was.
#pragma once

#include <string>
#include <vector>

#include "app/agent/scripts/journal_format.h"

namespace gossipod::app::agent {

struct Reassignment {
  std::vector<HandlerProgress> handlers;  // one for each of `configured`
  std::vector<std::string> removed;       // commands that waited, and that nothing replaces
};

// `stored` and `configured` are the handlers that matched the event then, and those that do now.
[[nodiscard]] Reassignment reassign_handlers(std::vector<HandlerProgress> stored,
                                             const std::vector<std::string>& configured);

}  // namespace gossipod::app::agent
