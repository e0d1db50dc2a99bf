// What /proc tells about processes that need not be our children.
#pragma once

#include <sys/types.h>

#include <optional>
#include <vector>

namespace gossipod::app {

struct ProcessStatus {
  bool zombie = false;
  pid_t parent = 0;
  bool killed = false;  // a fatal signal is pending
  int wait_status = 0;  // of a zombie, as waitpid() will report it; 0 if we may not read it
};
// Returns nullopt if /proc does not show it.
[[nodiscard]] std::optional<ProcessStatus> process_status(pid_t pid);

// Empty on a kernel without CONFIG_PROC_CHILDREN.
[[nodiscard]] std::vector<pid_t> children_of(pid_t pid);

// Zombies do not count, because a container's init may never reap them. Reap the leader first.
[[nodiscard]] bool group_is_running(pid_t group);
// True while one of its processes has been killed but cannot end, as on a dead mount.
[[nodiscard]] bool group_is_stuck(pid_t group);

}  // namespace gossipod::app
