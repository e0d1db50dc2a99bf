// HealthWatch: checks a service periodically and reports changes of its health.
//
// Threads: both callbacks run on its own thread. The destructor cancels a running check.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <functional>
#include <future>
#include <thread>

namespace gossipod::app {

class HealthWatch {
 public:
  using Stopped = std::function<bool()>;
  // Runs one check, and aborts it when `stopped` returns true.
  using Check = std::function<Result<void>(const Stopped& stopped)>;
  // Receives the last check's error if the service is failing.
  using OnChange = std::function<void(const Result<void>& health)>;

  // The first check runs after one interval, which gives the service time to start.
  HealthWatch(Duration interval, Check check, OnChange on_change);
  ~HealthWatch();
  HealthWatch(const HealthWatch&) = delete;
  HealthWatch& operator=(const HealthWatch&) = delete;

 private:
  void watch();

  const Duration interval_;
  const Check check_;
  const OnChange on_change_;
  std::promise<void> stop_;
  const std::future<void> stopped_ = stop_.get_future();
  std::thread thread_;  // last, because it uses the other members
};

}  // namespace gossipod::app
