// Estimates from round-trip times how long frames wait in the queue of a bottleneck.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossipod::swim {

// The shortest recent round trip to one member. Older ones expire, because routes change.
class BaseRoundTrip {
 public:
  [[nodiscard]] bool is_known() const { return current_ != Duration::max(); }
  // Returns by how much the sample exceeds it.
  Duration add(TimePoint now, Duration sample) {
    if (now >= period_end_) {
      previous_ = std::exchange(current_, sample);
      period_end_ = now + period;
    }
    current_ = std::min(current_, sample);
    return sample - std::min(current_, previous_);
  }

 private:
  static constexpr Duration period = std::chrono::seconds{5};

  Duration current_ = Duration::max();
  Duration previous_ = Duration::max();
  TimePoint period_end_ = TimePoint::min();
};

// Tells a queue from jitter: a queue delays consecutive frames by about the same time.
class QueueDelay {
 public:
  // `excess` is a result of BaseRoundTrip::add().
  void add(Duration excess) {
    const Duration step = std::chrono::abs(excess - last_);
    // The limit keeps the start of a queue from counting as jitter.
    jitter_ += (std::min(step, 3 * jitter_ + resolution) - jitter_) / 8;
    lasting_ = std::min(excess, std::exchange(last_, excess));
  }

  // Zero unless a queue is evident.
  [[nodiscard]] Duration get() const {
    return lasting_ > resolution + 3 * jitter_ ? lasting_ : Duration{0};
  }
  [[nodiscard]] Duration jitter() const { return jitter_; }

 private:
  // Round trips are measured in milliseconds, and include the scheduling of both processes.
  static constexpr Duration resolution = std::chrono::milliseconds{5};

  Duration last_{};
  Duration lasting_{};  // the smaller of the last two samples
  Duration jitter_{};
};

}  // namespace gossipod::swim
