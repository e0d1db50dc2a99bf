// What /proc tells about processes that need not be our children.
#pragma once

#include <sys/types.h>

#include <map>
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

// Quick, but zombies count.
[[nodiscard]] bool group_exists(pid_t group);

// Answers questions about many process groups with one search of /proc. Do not keep it.
class ProcessGroups {
 public:
  // Zombies do not count, because a container's init may never reap them. Reap the leader first.
  [[nodiscard]] bool is_running(pid_t group);
  // True while one of its processes has been killed but cannot end, as on a dead mount.
  [[nodiscard]] bool is_stuck(pid_t group);

 private:
  [[nodiscard]] std::vector<ProcessStatus> members(pid_t group);

  std::multimap<pid_t, pid_t> by_group_;
};

}  // namespace gossipod::app
