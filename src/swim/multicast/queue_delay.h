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
  [[nodiscard]] Duration get() const { return std::min(current_, previous_); }
  void forget_if_older(TimePoint time) {
    if (sampled_at_ < time) *this = {};
  }
  // Returns by how much the sample exceeds it.
  Duration add(TimePoint now, Duration sample) {
    if (now >= period_end_) {
      previous_ = std::exchange(current_, sample);
      period_end_ = now + std::max(period, 8 * sample);  // a long queue takes that long to drain
    }
    current_ = std::min(current_, sample);
    sampled_at_ = now;
    return sample - get();
  }
  void raise_to(Duration round_trip) { current_ = previous_ = round_trip; }

 private:
  static constexpr Duration period = std::chrono::seconds{5};

  Duration current_ = Duration::max();
  Duration previous_ = Duration::max();
  TimePoint period_end_ = TimePoint::min();
  TimePoint sampled_at_{};
};

// Tells a queue from jitter: a queue delays consecutive frames by about the same time. Acks that
// arrive together count as one, because a member that was paused answers many frames at once.
class QueueDelay {
 public:
  // `excess` is a result of BaseRoundTrip::add().
  void add(TimePoint now, Duration excess) {
    const Duration step = std::chrono::abs(excess - last_);
    // The limit keeps the start of a queue from counting as jitter.
    jitter_ += (std::min(step, 3 * jitter_ + resolution) - jitter_) / 8;
    last_ = excess;
    if (group_began_ <= now - group_time) {
      previous_group_ = group_began_ > now - memory - excess ? group_ : Duration{0};
      group_began_ = now;
      group_ = excess;
    }
    group_ = std::min(group_, excess);
  }

  // Zero unless a queue is evident.
  [[nodiscard]] Duration get() const {
    const Duration lasting = std::min(group_, previous_group_);
    return lasting > resolution + 3 * jitter_ ? lasting : Duration{0};
  }
  [[nodiscard]] Duration jitter() const { return jitter_; }

 private:
  // Round trips are measured in milliseconds, and include the scheduling of both processes.
  static constexpr Duration resolution = std::chrono::milliseconds{5};
  static constexpr Duration group_time = std::chrono::milliseconds{2};
  static constexpr Duration memory = std::chrono::seconds{1};

  Duration last_{};
  TimePoint group_began_ = TimePoint::min();
  Duration group_{};  // the smallest of its samples
  Duration previous_group_{};
  Duration jitter_{};
};

}  // namespace gossipod::swim
