// Poller: an event loop for code that must also build without Asio. It has one descriptor, so it
// can run inside another loop.
//
// Threads: one at a time.
#pragma once

#include <gossipod/time.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <set>
#include <thread>
#include <utility>
#include <vector>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

class Poller {
 public:
  using Time = std::chrono::steady_clock::time_point;
  struct Interest {
    int descriptor = -1;  // ignored if negative
    bool write = false;
  };

  // One pending callback. Cancel or destroy it before closing its descriptors.
  class Wait {
   public:
    explicit Wait(Poller& poller) : poller_{poller} {}
    ~Wait() { cancel(); }
    Wait(const Wait&) = delete;
    Wait& operator=(const Wait&) = delete;

    // Replaces the pending callback. `call` runs once, at the deadline or when a descriptor may be
    // ready. It may destroy this object.
    void start(Time deadline, std::initializer_list<Interest> interests,
               std::function<void()> call);
    void cancel();

   private:
    friend class Poller;
    Poller& poller_;
    std::uint64_t id_ = 0;
    Time deadline_{};
    std::vector<int> descriptors_;
    std::function<void()> call_;
  };

  Poller();  // throws std::system_error if the process is out of descriptors

  [[nodiscard]] static Time now() { return std::chrono::steady_clock::now(); }
  // Adds without overflow.
  [[nodiscard]] static Time after(Duration time, Time from = now());

  // Readable while run_ready() has work.
  [[nodiscard]] int descriptor() const { return epoll_.get(); }
  // Runs a limited number of callbacks. Does not block.
  void run_ready();

 private:
  void fire(std::uint64_t id);
  void arm_timer();

  runtime::Fd epoll_;
  runtime::Fd timer_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, Wait*> waits_;
  std::set<std::pair<Time, std::uint64_t>> deadlines_;
};

// Calls `on_readable`, or runs a Poller, on a new thread. The destructor waits for the call.
class PollerThread {
 public:
  PollerThread(int descriptor, std::function<void()> on_readable);
  explicit PollerThread(Poller& poller)
      : PollerThread{poller.descriptor(), [&poller] { poller.run_ready(); }} {}
  ~PollerThread();

 private:
  runtime::Fd stop_;  // an eventfd
  std::thread thread_;
};

}  // namespace gossipod::app
