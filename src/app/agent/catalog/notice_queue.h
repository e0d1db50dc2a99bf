// NoticeQueue: passes selected log records from the protocol thread to the discovery thread.
//
// Threads: any. The lock is held only for one push or one swap.
#pragma once

#include <gossipod/observer.h>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "app/agent/diagnostics/recorder.h"

namespace gossipod::app::agent {

struct Notice {
  Fact::Id id{};
  std::string member{};
  Step step{};
  serf::Status status{};
};

class NoticeQueue final : public Observer {
 public:
  // Forwards every record to `next`. Calls `wake` when the queue becomes non-empty.
  NoticeQueue(std::shared_ptr<Observer> next, std::function<void()> wake)
      : next_{std::move(next)}, wake_{std::move(wake)} {}

  [[nodiscard]] std::vector<Notice> take();
  // Converts a protocol timestamp to the steady clock.
  [[nodiscard]] std::chrono::steady_clock::time_point steady_time(TimePoint time) const;

  [[nodiscard]] Fact::Level level() const noexcept override;
  void on_log_record(const Fact& fact) noexcept override;

 private:
  std::shared_ptr<Observer> next_;
  std::function<void()> wake_;
  std::uint32_t health_score_ = 0;
  std::atomic<Duration> clock_offset_{Duration::max()};
  std::mutex mutex_;
  std::vector<Notice> waiting_;
};

}  // namespace gossipod::app::agent
