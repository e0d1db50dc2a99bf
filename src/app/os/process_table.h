// Reads from /proc the status of processes that need not be our children.
#pragma once

#include <sys/resource.h>
#include <sys/types.h>

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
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

// The process group of each of these processes and their descendants, except those in our group.
// Finds no descendants on a kernel without CONFIG_PROC_CHILDREN.
[[nodiscard]] std::map<pid_t, pid_t> groups_of_family(std::vector<pid_t> processes);

// Quick, but zombies count.
[[nodiscard]] bool group_exists(pid_t group);

// A number that all descendants of a process inherit: its soft RLIMIT_LOCKS, which Linux ignores.
// Unlike the environment, any user can read it, and reading cannot block on a dead mount.
using ProcessMark = rlim_t;
// Our limit with a new mark. Returns nullopt if the hard limit leaves no room for one.
[[nodiscard]] std::optional<rlimit> marked_lock_limit();

// Answers many questions with one search of /proc.
class ProcessTable {
 public:
  enum class GroupState : std::uint8_t {
    ended,  // zombies may remain, because a container's init may never reap them
    running,
    stuck,  // one of its processes has been killed but cannot end, as on a dead mount
  };

  // The next question starts a new search.
  void expire() { entries_.clear(); }
  // Reap the leader first.
  [[nodiscard]] GroupState state_of(pid_t group);
  [[nodiscard]] std::vector<pid_t> members(pid_t group);
  [[nodiscard]] std::vector<pid_t> marked(ProcessMark mark);

 private:
  using Entry = std::pair<pid_t, ino_t>;  // a reused pid has another inode

  void search();

  std::vector<Entry> entries_;
  std::multimap<pid_t, pid_t> by_group_;
  std::multimap<ProcessMark, pid_t> by_mark_;
  std::map<Entry, ProcessMark> marks_;  // kept between searches, because reading them is slow
};

}  // namespace gossipod::app
