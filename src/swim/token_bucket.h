// A token bucket: a rate limiter that holds up to `most` tokens and gains one every `gap`.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <cstdint>

namespace gossipod::swim {

class TokenBucket {
 public:
  constexpr TokenBucket(std::uint32_t most, Duration gap) : most_{most}, gap_{gap} {}

  [[nodiscard]] bool covers(TimePoint now, std::uint32_t times = 1) const {
    return now - since(now) >= times * gap_;
  }
  void spend(TimePoint now, std::uint32_t times = 1) { since_ = since(now) + times * gap_; }
  // Takes one token if there is one.
  [[nodiscard]] bool take(TimePoint now) {
    if (!covers(now)) return false;
    spend(now);
    return true;
  }
  void begin_empty(TimePoint now) { since_ = now; }
  // Changes the refill rate.
  void set_gap(Duration gap) { gap_ = gap; }

 private:
  // The time at which the bucket would have been empty.
  [[nodiscard]] TimePoint since(TimePoint now) const {
    return std::max(since_, now - most_ * gap_);
  }

  std::uint32_t most_;
  Duration gap_;
  TimePoint since_ = TimePoint::min();
};

}  // namespace gossipod::swim
