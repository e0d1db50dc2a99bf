// What /proc tells about processes that need not be our children.
//
// A job is a process group together with the session that has the same id, if there is one.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <optional>

namespace gossipod::app {

struct ProcessStatus {
  bool zombie = false;
  pid_t parent = 0;
  bool killed = false;  // a fatal signal is pending
  int wait_status = 0;  // of a zombie, as waitpid() will report it; 0 if we may not read it
};
// Returns nullopt if /proc does not show it.
[[nodiscard]] std::optional<ProcessStatus> process_status(pid_t pid);

// Sends SIGKILL. Do not reap the leader first, or its id may be reused.
void kill_job(pid_t job);
// Zombies do not count, because a container's init may never reap them. Reap the leader first.
[[nodiscard]] bool job_is_running(pid_t job);
// True while one of its processes has been killed but cannot end, as on a dead mount.
[[nodiscard]] bool job_is_stuck(pid_t job);

// A quicker command has not timed out a child, so job_is_stuck() need not search for one.
inline constexpr std::chrono::milliseconds shortest_inner_timeout{50};

}  // namespace gossipod::app
