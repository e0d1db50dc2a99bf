// own_thread: starts a library thread with all signals blocked except synchronous faults. Signals
// belong to the application, whose signalfd or sigwait works only if every thread blocks them.
#pragma once

#include <pthread.h>

#include <csignal>
#include <thread>
#include <utility>

namespace gossipod::cluster {

template <class Run>
[[nodiscard]] std::thread own_thread(Run run) {
  // A new thread inherits its creator's mask, so it never runs with signals unblocked.
  class Blocked {
   public:
    Blocked() {
      sigset_t all;  // sigfillset and sigdelset are macros on some systems
      sigfillset(&all);
      for (const int fault : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGSYS}) {
        sigdelset(&all, fault);
      }
      ::pthread_sigmask(SIG_SETMASK, &all, &before_);
    }
    ~Blocked() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }
    Blocked(const Blocked&) = delete;
    Blocked& operator=(const Blocked&) = delete;

   private:
    sigset_t before_{};
  };
  const Blocked blocked;
  return std::thread{std::move(run)};
}

}  // namespace gossipod::cluster
