// SignalWatch: SIGINT, SIGTERM and SIGHUP as a call on a thread of its own. The first one asks for
// an orderly end; one that comes more than a second later ends the process at once, whatever else
// is going on. Until then it is the same wish: timeout(1), wrappers and supervisors signal twice.
// SIGHUP is left alone where it is ignored, as nohup(1) has it.
//
// The signals must be blocked (block_stop_signals) before any thread starts, so that they come here
// and nowhere else.
#pragma once

#include <sys/signalfd.h>

#include <functional>
#include <optional>
#include <thread>

namespace gossipod::app {

void block_stop_signals();
void unblock_stop_signals();  // in a child, before it becomes another program
// A descriptor from which signalfd_siginfo can be read; the caller closes it.
[[nodiscard]] int open_stop_signals();
// Waits for the next one there; none: `stop` is readable.
[[nodiscard]] std::optional<signalfd_siginfo> next_stop_signal(int signals, int stop);

class SignalWatch {
 public:
  // `first` runs on the watch's thread.
  explicit SignalWatch(std::function<void()> first);
  ~SignalWatch();
  SignalWatch(const SignalWatch&) = delete;
  SignalWatch& operator=(const SignalWatch&) = delete;

 private:
  void watch();
  std::function<void()> first_;
  int signals_;
  int stop_;            // an eventfd
  std::thread ending_;  // runs first_, so that a second signal is still heard
  std::thread thread_;  // the last member: it uses all others
};

}  // namespace gossipod::app
