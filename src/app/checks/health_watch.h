// HealthWatch: runs one check periodically and reports each result.
//
// Threads: the loop's. Nothing blocks, including the destructor, which cancels a running check.
#pragma once

#include <gossipod/time.h>

#include <asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/checks/check.h"
#include "app/checks/check_loop.h"
#include "app/services/service_tag.h"

namespace gossipod::app {

class CheckRun;

// Derives a service's health from consecutive check results.
class Health {
 public:
  Health(const CheckDefinition& check, ServiceHealth initial)
      : successes_needed_{check.success_before_passing},
        failures_needed_{check.failures_before_critical},
        health_{initial} {}

  // Returns the health after this result.
  ServiceHealth on_check(bool passed);

 private:
  const int successes_needed_;
  const int failures_needed_;
  int successes_ = 0;
  int failures_ = 0;
  ServiceHealth health_;
};

class HealthWatch {
 public:
  struct Options {
    ServiceHealth initial = ServiceHealth::starting;
    // Until the first pass, the time between checks grows from this to the check's interval.
    std::optional<Duration> startup_interval{};
  };
  // Called after every check, with the health after the thresholds.
  using OnResult = std::function<void(ServiceHealth health, const CheckResult& result)>;

  // `check` must have passed validate_check().
  HealthWatch(CheckLoop& loop, CheckDefinition check, const Options& options, OnResult on_result);
  ~HealthWatch();
  HealthWatch(const HealthWatch&) = delete;
  HealthWatch& operator=(const HealthWatch&) = delete;

 private:
  void schedule(Duration delay);
  void start();
  void finish(CheckResult result);

  CheckLoop& loop_;
  const CheckDefinition check_;
  const OnResult on_result_;
  Health thresholds_;
  Duration interval_;
  std::chrono::steady_clock::time_point started_;
  std::string last_warning_;
  std::shared_ptr<CheckRun> run_;
  // Shared, so that a wait that has already expired can tell that this watch is gone.
  const std::shared_ptr<asio::steady_timer> timer_;
};

}  // namespace gossipod::app
