// ReaderPace: congestion control for the updates that one reader gets. A reader whose acks come
// late has a queue, in which probes and membership updates would wait too. All owners see that
// delay and pause, and the reader then gets their changes in batches, by anti-entropy.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <optional>

namespace gossipod::swim {

// How long state traffic yields when messages or timers are delayed that much.
[[nodiscard]] inline Duration overload_pause(Duration delay) {
  constexpr Duration tolerated = std::chrono::milliseconds{15};
  return std::clamp<Duration>(50 * (delay - tolerated), {}, std::chrono::seconds{10});
}

class ReaderPace {
 public:
  // `baseline_max` bounds what can count as the path's own round trip.
  void add_sample(TimePoint now, Duration round_trip, Duration baseline_max) {
    // Updates that were in transit together waited for the same reason, and count once.
    if (round_trip > now - last_at_ + resolution) return;
    // The baseline rises slowly, so that it follows a change of the route.
    baseline_ = std::min({round_trip, baseline_max, baseline_ + std::chrono::microseconds{500}});
    const Duration sustained = std::min(round_trip, last_);  // one late ack is no queue
    // It shrinks gradually, or all owners would resume at once and fill the queue again.
    pause_ = std::max(overload_pause(sustained - baseline_ * 3 / 2), pause_ - (now - last_at_) / 8);
    last_ = round_trip;
    last_at_ = now;
  }
  [[nodiscard]] std::optional<Duration> round_trip() const {
    return last_at_ == TimePoint{} ? std::nullopt : std::optional{last_};
  }
  // The time to wait after an ack.
  [[nodiscard]] Duration pause() const { return pause_; }

 private:
  static constexpr Duration resolution = std::chrono::milliseconds{1};  // of the samples

  Duration baseline_ = std::chrono::hours{1};
  Duration last_{};
  TimePoint last_at_{};
  Duration pause_{};
};

}  // namespace gossipod::swim
