// HealthWatch: checks again and again whether the service is well, and says so when that changes.
//
// Threads: one of its own, on which both functions are called. Its end does not wait for a check.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace gossipod::app {

class HealthWatch {
 public:
  using Stopped = std::function<bool()>;
  // One check. It gives up when it is stopped.
  using Check = std::function<Result<void>(const Stopped& stopped)>;
  // An error: the service is failing, and that is what the last check said.
  using Tell = std::function<void(const Result<void>& health)>;

  // The first check comes after one interval: a service takes a moment to start.
  HealthWatch(Duration interval, Check check, Tell tell);
  ~HealthWatch();
  HealthWatch(const HealthWatch&) = delete;
  HealthWatch& operator=(const HealthWatch&) = delete;

 private:
  void watch();
  [[nodiscard]] bool stopped();

  const Duration interval_;
  const Check check_;
  const Tell tell_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool stopped_ = false;
  std::thread thread_;  // the last member: it uses all others
};

}  // namespace gossipod::app
