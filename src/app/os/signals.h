// Signal handling. Signals are blocked and read from a signalfd, so they never interrupt a thread.
#pragma once

#include <sys/signalfd.h>

#include <chrono>
#include <csignal>
#include <cstdint>
#include <functional>
#include <optional>
#include <thread>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

class Signals {
 public:
  enum class Set : std::uint8_t {
    interrupt,  // SIGINT
    stop,       // SIGINT, SIGTERM, and SIGHUP unless it is ignored, as under nohup(1)
    daemon,     // SIGINT, SIGTERM, SIGHUP, SIGUSR1 and SIGCHLD
    forwarded,  // `stop`, and all others that are not about this process's own faults or children
  };

  // Call before any thread starts. All sets but `interrupt` also block SIGPIPE, so that writing to
  // a closed pipe fails with EPIPE. Returns the previous mask.
  static sigset_t block(Set set = Set::daemon);
  // For a child before exec: reverts block(), or restores the defaults of all signals.
  static void unblock(Set set);
  static void reset_all();
  // Ignores signals that would end the process although it gives them no meaning, as Go does.
  static void ignore_unused();
  // Raises a signal so that it takes effect although it is blocked.
  static void raise_unblocked(int number);

  explicit Signals(Set set);  // calls block(), unless the process is out of descriptors
  // Readable while a signal is pending.
  [[nodiscard]] int descriptor() const { return descriptor_.get(); }
  [[nodiscard]] std::optional<signalfd_siginfo> next() const;  // does not block

 private:
  runtime::Fd descriptor_;
};

// Calls `handler` on a dedicated thread for each signal of the set. The destructor waits for the
// call. Like std::thread, the constructor throws std::system_error if resources are exhausted.
class SignalThread {
 public:
  explicit SignalThread(std::function<void(const signalfd_siginfo&)> handler,
                        Signals::Set set = Signals::Set::stop);

 private:
  Signals signals_;
  runtime::Fd stop_;  // an eventfd
  std::jthread thread_;
};

// The first stop signal requests a graceful shutdown, and a later one an immediate exit. Signals
// within one second count as one, because timeout(1), wrappers and supervisors signal twice.
class StopRequests {
 public:
  enum class Kind : std::uint8_t { first, duplicate, force };
  Kind on_signal();

 private:
  std::optional<std::chrono::steady_clock::time_point> first_;
};

}  // namespace gossipod::app
