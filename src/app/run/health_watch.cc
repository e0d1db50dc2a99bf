#include "app/run/health_watch.h"

#include <chrono>
#include <utility>

#include "app/run/health.h"

namespace gossipod::app {

HealthWatch::HealthWatch(Duration interval, Check check, OnChange on_change)
    : interval_{interval},
      check_{std::move(check)},
      on_change_{std::move(on_change)},
      thread_{[this] { watch(); }} {}

HealthWatch::~HealthWatch() {
  stop_.set_value();
  thread_.join();
}

void HealthWatch::watch() {
  Health health;
  auto started = std::chrono::steady_clock::now();
  const auto stopped = [this] {
    return stopped_.wait_for(Duration{}) == std::future_status::ready;
  };
  while (stopped_.wait_until(started + interval_) == std::future_status::timeout) {
    started = std::chrono::steady_clock::now();
    const Result<void> result = check_(stopped);
    if (!stopped() && health.on_check(static_cast<bool>(result))) on_change_(result);
  }
}

}  // namespace gossipod::app
