// SignalRelay: forwards signals to the service, as an init process would.
//
// Threads: it forwards on its own thread. All threads must block Signals::Set::forwarded.
#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <set>

#include "app/os/process.h"
#include "app/os/signals.h"

namespace gossipod::app {

class SignalRelay {
 public:
  // Calls `on_stop` before it forwards SIGTERM or SIGINT.
  SignalRelay(const Process& service, std::function<void()> on_stop);

  // True if a forwarded stop signal explains the exit code; some services catch the signal and exit
  // with its code. Waits briefly, because a signal sent to a whole group may reach us last.
  bool explains(int exit_code);

 private:
  void forward(const Process& service, const signalfd_siginfo& signal);

  const std::function<void()> on_stop_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::set<int> received_;
  SignalThread thread_;  // last, because it uses the other members
};

}  // namespace gossipod::app
