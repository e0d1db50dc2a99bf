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
  {
    const std::lock_guard lock{mutex_};
    stopped_ = true;
  }
  changed_.notify_all();
  thread_.join();
}

bool HealthWatch::stopped() {
  const std::lock_guard lock{mutex_};
  return stopped_;
}

void HealthWatch::watch() {
  Health health;
  auto started = std::chrono::steady_clock::now();
  for (;;) {
    std::unique_lock lock{mutex_};
    if (changed_.wait_until(lock, started + interval_, [this] { return stopped_; })) return;
    lock.unlock();
    started = std::chrono::steady_clock::now();
    const Result<void> result = check_([this] { return stopped(); });
    if (!stopped() && health.on_check(static_cast<bool>(result))) on_change_(result);
  }
}

}  // namespace gossipod::app
