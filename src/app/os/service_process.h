// The program that `gossipod run` starts: it has our stdin, stdout, stderr, terminal, process group
// and limits, as if it had been started instead of us. It gets SIGTERM if we are killed.
//
// Threads: all from the one that lives longest.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

namespace gossipod::app {

struct ServiceProcess {
  pid_t pid = -1;   // none: it did not start
  int problem = 0;  // and that is why: an errno
};

// argv[0] is looked for as a shell does.
[[nodiscard]] ServiceProcess start_service(const std::vector<std::string>& argv);
inline constexpr int killed = 128;  // the exit code of who died of signal n is that much more

// Its exit code, when it has ended. Its number stays taken until reap(), so that a signal cannot
// meet somebody else.
[[nodiscard]] int wait_for_end(const ServiceProcess& service);
void reap(const ServiceProcess& service);

}  // namespace gossipod::app
