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
  // Called before a signal is forwarded. `stops` is true for SIGTERM and SIGINT.
  using OnSignal = std::function<void(int number, pid_t sender, bool stops)>;

  SignalRelay(const std::function<pid_t()>& service, OnSignal on_signal);

  // True if a forwarded stop signal explains the exit code; some services catch the signal and exit
  // with its code. Waits briefly, because a signal sent to a whole group may reach us last.
  bool explains(int exit_code);

 private:
  void forward(pid_t service, const signalfd_siginfo& signal);

  const OnSignal on_signal_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::set<int> received_;
  SignalThread thread_;  // last, because it uses the other members
};

}  // namespace gossipod::app
