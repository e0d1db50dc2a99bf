// SignalRelay: passes on to another process what asks us to stop: SIGINT, SIGTERM and SIGHUP, and
// remembers that. One from the terminal that the process has got itself is not passed on again.
//
// Threads: one of its own. The signals must be blocked (block_stop_signals) before any starts.
#pragma once

#include <sys/types.h>

#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

namespace gossipod::app {

class SignalRelay {
 public:
  // The process must not be waited for before this ends: its number would be somebody else's.
  explicit SignalRelay(pid_t to);
  ~SignalRelay();
  SignalRelay(const SignalRelay&) = delete;
  SignalRelay& operator=(const SignalRelay&) = delete;

  // Whether that signal came here too. Who stops a whole group may have told us last, so this waits
  // for a moment.
  [[nodiscard]] bool has_passed(int signal);

 private:
  void relay();
  const pid_t to_;
  int signals_;
  int stop_;  // an eventfd
  std::mutex mutex_;
  std::condition_variable changed_;
  std::uint64_t passed_ = 0;  // a bit for each signal
  std::thread thread_;        // the last member: it uses all others
};

}  // namespace gossipod::app
