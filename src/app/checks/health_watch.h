// HealthWatch: runs one check periodically and reports each result.
//
// Threads: the loop's. Nothing blocks, including the destructor, which cancels a running check.
#pragma once

#include <gossipod/time.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/checks/check.h"
#include "app/checks/check_definition.h"
#include "app/checks/check_loop.h"
#include "app/checks/health.h"
#include "app/services/service_tag.h"

namespace gossipod::app {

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
  void schedule(Poller::Time time);
  void start();
  void finish(CheckResult result);

  CheckLoop& loop_;
  const CheckDefinition check_;
  const OnResult on_result_;
  Health thresholds_;
  Duration interval_;
  Poller::Time started_{};
  std::string last_warning_;
  std::unique_ptr<CheckRun> run_;
  Poller::Wait wait_;
};

}  // namespace gossipod::app
