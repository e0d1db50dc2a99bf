// Inbox: the facts that the outlets need, on their way from the protocol's thread to theirs.
//
// Threads: any. The lock is held for one push, or one swap.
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

class Inbox final : public Observer {
 public:
  // `next` gets all facts, from debug on. `wake` is called when the first notice waits.
  Inbox(std::shared_ptr<Observer> next, std::function<void()> wake)
      : next_{std::move(next)}, wake_{std::move(wake)} {}

  [[nodiscard]] std::vector<Notice> take();
  // A time of the protocol, by our clock.
  [[nodiscard]] std::chrono::steady_clock::time_point steady_time(TimePoint time) const;

  [[nodiscard]] Fact::Level level() const noexcept override;
  void on_fact(const Fact& fact) noexcept override;

 private:
  std::shared_ptr<Observer> next_;
  std::function<void()> wake_;
  std::uint32_t health_score_ = 0;
  std::atomic<Duration> clock_offset_{Duration::max()};
  std::mutex mutex_;
  std::vector<Notice> waiting_;
};

}  // namespace gossipod::app::agent
