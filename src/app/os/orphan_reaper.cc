#include "app/os/orphan_reaper.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <system_error>
#include <thread>

#include "app/os/output.h"

namespace gossipod::app {
namespace {

// Without children, waitpid() does not block. SIGCHLD cannot end the pause: the command reads it.
constexpr std::chrono::milliseconds childless_pause{200};

bool adopts_orphans() {
  int subreaper = 0;  // the attribute survives exec
  return getpid() == 1 || (prctl(PR_GET_CHILD_SUBREAPER, &subreaper) == 0 && subreaper != 0);
}

}  // namespace

int run_reaping_orphans(Signals::Set signals, const std::function<int()>& command) {
  if (!adopts_orphans()) return command();
  const sigset_t inherited = Signals::block(signals);
  try {
    std::thread{[&] {
      pthread_sigmask(SIG_SETMASK, &inherited, nullptr);
      std::exit(command());
    }}.detach();
  } catch (const std::system_error& error) {
    return print_error(error.what());
  }
  for (;;) {
    if (waitpid(-1, nullptr, __WNOTHREAD) < 0) std::this_thread::sleep_for(childless_pause);
  }
}

}  // namespace gossipod::app
