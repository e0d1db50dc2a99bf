// CheckTimer: the deadline and the cancellation that end every wait of a check.
//
// Threads: cancel() may be called from any thread.
#pragma once

#include <gossipod/time.h>
#include <poll.h>

#include <atomic>
#include <chrono>
#include <initializer_list>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

class CheckTimer {
 public:
  using Time = std::chrono::steady_clock::time_point;

  CheckTimer();

  // Adds without overflow.
  [[nodiscard]] static Time after(Duration time, Time from = std::chrono::steady_clock::now());
  // Returns true when a descriptor is ready, and false at the deadline or after cancel().
  [[nodiscard]] bool wait(Time deadline, std::initializer_list<pollfd> descriptors = {}) const;
  void cancel();
  [[nodiscard]] bool cancelled() const { return cancelled_; }

 private:
  runtime::Fd wakeup_;  // an eventfd
  std::atomic<bool> cancelled_ = false;
};

}  // namespace gossipod::app
