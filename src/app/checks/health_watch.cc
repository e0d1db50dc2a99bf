#include "app/checks/health_watch.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "app/checks/check_connection.h"
#include "app/checks/command_check.h"
#include "app/checks/health.h"
#include "app/checks/host_lookup.h"
#include "app/checks/http_check.h"

namespace gossipod::app {
namespace {

CheckResult check_once(const CheckDefinition& check, const CheckTimer& timer, HostLookup& lookup,
                       const std::shared_ptr<void>& readers) {
  if (check.kind == CheckDefinition::Kind::http) return check_http(check, timer, lookup);
  if (check.kind == CheckDefinition::Kind::tcp) return check_tcp(check, timer, lookup);
  return check_command(check, timer, readers);
}

}  // namespace

HealthWatch::HealthWatch(CheckDefinition check, Options options, OnResult on_result)
    : check_{std::move(check)},
      options_{options},
      on_result_{std::move(on_result)},
      thread_{[this] { watch(); }} {}

HealthWatch::~HealthWatch() {
  timer_.cancel();
  thread_.join();
}

void HealthWatch::watch() {
  Health thresholds{check_, options_.initial};
  HostLookup lookup;
  const std::shared_ptr<void> readers = std::make_shared<char>();
  Duration interval =
      std::min(options_.startup_interval.value_or(check_.interval), check_.interval);
  auto next = CheckTimer::after(options_.first_delay);
  while (!timer_.wait(next) && !timer_.cancelled()) {
    const auto started = std::chrono::steady_clock::now();
    CheckResult result = check_once(check_, timer_, lookup, readers);
    if (timer_.cancelled()) return;
    result.output.resize(std::min(result.output.size(), check_output_bytes_max));
    const ServiceHealth health = thresholds.on_check(result.passed);
    on_result_(health, result);
    if (result.passed) interval = check_.interval;
    next = CheckTimer::after(interval, started);
    interval += std::min(interval / 10, check_.interval - interval);
  }
}

}  // namespace gossipod::app
