#include "app/agent/scripts/handler_changes.h"

#include <algorithm>
#include <cstddef>

namespace gossipod::app::agent {

Reassignment reassign_handlers(std::vector<HandlerProgress> stored,
                               const std::vector<std::string>& configured) {
  const auto waits = [](const HandlerProgress& one) { return one.progress == Progress::waiting; };
  Reassignment result;
  std::vector<std::size_t> added;  // positions in `result.handlers`
  for (const std::string& command : configured) {
    const auto same = std::ranges::find(stored, command, &HandlerProgress::command);
    const bool is_waiting = same != stored.end() && waits(*same);
    if (same == stored.end()) {
      added.push_back(result.handlers.size());
    } else {
      stored.erase(same);
    }
    result.handlers.push_back({command, is_waiting ? Progress::waiting : Progress::finished});
  }
  // What is left of `stored` was removed or edited.
  if (added.size() == stored.size()) {
    for (std::size_t i = 0; i < added.size(); ++i) {
      if (waits(stored[i])) result.handlers[added[i]].progress = Progress::waiting;
    }
  } else if (!added.empty() && !stored.empty() && std::ranges::all_of(stored, waits)) {
    // It is unclear which replaces which, but none can repeat the event.
    for (const std::size_t at : added) result.handlers[at].progress = Progress::waiting;
  } else {
    for (const HandlerProgress& handler : stored) {
      if (waits(handler)) result.removed.push_back(handler.command);
    }
  }
  return result;
}

}  // namespace gossipod::app::agent
