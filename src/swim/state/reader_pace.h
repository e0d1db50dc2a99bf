// ReaderPace: congestion control for the updates that one reader gets. A reader whose acks come
// late has a queue, in which probes and membership updates would wait too. All owners see that
// delay and pause, and the reader then gets their changes in batches, by anti-entropy.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

namespace gossipod::swim {

// How long state traffic yields when messages or timers are delayed that much.
[[nodiscard]] inline Duration overload_pause(Duration delay) {
  constexpr Duration tolerated = std::chrono::milliseconds{15};
  return std::clamp<Duration>(50 * (delay - tolerated), {}, std::chrono::seconds{10});
}

// The rate of the writes in the whole cluster. If it is low, they are not what delays a reader, and
// a pause would not help it.
class WriteLoad {
 public:
  void add(TimePoint now, std::uint64_t writes) {
    const auto counted = static_cast<Duration::rep>(std::min(writes, counted_max));
    high_until_ = std::min(std::max(high_until_, now - burst) + counted * gap, now + memory);
  }
  [[nodiscard]] bool is_high(TimePoint now) const { return now < high_until_; }

 private:
  static constexpr Duration gap = std::chrono::milliseconds{20};
  static constexpr Duration burst = std::chrono::seconds{2};
  static constexpr Duration memory = std::chrono::seconds{10};
  static constexpr std::uint64_t counted_max = 16;  // of those that arrive together

  TimePoint high_until_ = TimePoint::min();
};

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
