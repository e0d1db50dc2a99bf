// Reads from /proc the status of processes that need not be our children.
#pragma once

#include <sys/types.h>

#include <optional>

namespace gossipod::app {

struct ProcessStatus {
  bool zombie = false;
  pid_t parent = 0;
  int wait_status = 0;  // of a zombie, as waitpid() will report it; 0 if we may not read it
};
// Returns nullopt if /proc does not show it.
[[nodiscard]] std::optional<ProcessStatus> process_status(pid_t pid);

// Quick, but zombies count.
[[nodiscard]] bool group_exists(pid_t group);
// True if the group is empty or has only zombies, which a container's init may never reap.
[[nodiscard]] bool group_has_ended(pid_t group);

}  // namespace gossipod::app
