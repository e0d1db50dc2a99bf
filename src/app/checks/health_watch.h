// HealthWatch: runs one check periodically and reports each result.
//
// Threads: the check and the callback run on the watch's own thread, which inherits the creator's
// signal mask. The destructor cancels a running check and waits for a running callback.
#pragma once

#include <gossipod/time.h>

#include <functional>
#include <optional>
#include <thread>

#include "app/checks/check.h"
#include "app/checks/check_definition.h"
#include "app/checks/check_timer.h"
#include "app/services/service_tag.h"

namespace gossipod::app {

class HealthWatch {
 public:
  struct Options {
    ServiceHealth initial = ServiceHealth::starting;
    Duration first_delay{};
    // Until the first pass, the time between checks grows from this to the check's interval.
    std::optional<Duration> startup_interval{};
  };
  // Called after every check, with the health after the thresholds.
  using OnResult = std::function<void(ServiceHealth health, const CheckResult& result)>;

  // `check` must have passed validate_check().
  HealthWatch(CheckDefinition check, Options options, OnResult on_result);
  ~HealthWatch();
  HealthWatch(const HealthWatch&) = delete;
  HealthWatch& operator=(const HealthWatch&) = delete;

 private:
  void watch();

  const CheckDefinition check_;
  const Options options_;
  const OnResult on_result_;
  CheckTimer timer_;
  std::thread thread_;  // last, because it uses the other members
};

}  // namespace gossipod::app
