// ReaderPace: congestion control for the updates that one reader gets. A reader whose acks come
// late has a queue, in which probes and membership updates would wait too. All owners see that
// delay and pause, and the reader then gets their changes in batches, by anti-entropy.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>

namespace gossipod::swim {

class ReaderPace {
 public:
  // `baseline_max` bounds what can count as the path's own round trip.
  void add_sample(Duration round_trip, Duration baseline_max) {
    // The baseline rises slowly, so that it follows a change of the route.
    baseline_ = std::min({round_trip, baseline_max, baseline_ + std::chrono::microseconds{500}});
    sustained_ = std::min(round_trip, last_);  // one late ack is no queue
    last_ = round_trip;
  }
  [[nodiscard]] Duration round_trip() const { return last_; }
  // The time to wait after an ack.
  [[nodiscard]] Duration pause() const {
    const Duration tolerated = baseline_ * 3 / 2 + std::chrono::milliseconds{15};
    return std::clamp<Duration>(50 * (sustained_ - tolerated), {}, std::chrono::seconds{10});
  }

 private:
  Duration baseline_ = std::chrono::hours{1};
  Duration last_{};
  Duration sustained_{};
};

}  // namespace gossipod::swim
