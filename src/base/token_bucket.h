// TokenBucket: a rate limiter. It starts full, and may be overdrawn.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <cstdint>

namespace gossipod {

class TokenBucket {
 public:
  // Holds up to `capacity` tokens, and gains one every `gap`.
  constexpr TokenBucket(std::uint32_t capacity, Duration gap) { set_rate(capacity, gap); }
  // Gains `rate` tokens per second, and holds those of `burst`.
  [[nodiscard]] static constexpr TokenBucket per_second(std::uint32_t rate, Duration burst) {
    TokenBucket bucket{1, burst};
    bucket.nanoseconds_per_token_ = 1e9 / rate;
    return bucket;
  }

  constexpr void set_rate(std::uint32_t capacity, Duration gap) {
    nanoseconds_per_token_ = static_cast<double>(gap.count());
    burst_ = capacity * gap;
  }
  void begin_empty(TimePoint now) { empty_at_ = now; }

  [[nodiscard]] bool covers(TimePoint now, std::uint64_t tokens = 1) const {
    return now - empty_at(now) >= cost(tokens);
  }
  void spend(TimePoint now, std::uint64_t tokens = 1) { empty_at_ = empty_at(now) + cost(tokens); }
  // Takes one token if there is one.
  [[nodiscard]] bool take(TimePoint now) {
    if (!covers(now)) return false;
    spend(now);
    return true;
  }
  // True unless it is overdrawn. With this test, an item larger than the bucket still passes.
  [[nodiscard]] bool allows(TimePoint now) const { return now >= empty_at_; }
  [[nodiscard]] std::uint64_t tokens(TimePoint now) const {
    const auto earned = static_cast<double>((now - empty_at(now)).count());
    return earned > 0 ? static_cast<std::uint64_t>(earned / nanoseconds_per_token_) : 0;
  }
  [[nodiscard]] TimePoint allows_from() const { return empty_at_; }

 private:
  [[nodiscard]] TimePoint empty_at(TimePoint now) const {
    return std::max(empty_at_, now - burst_);
  }
  [[nodiscard]] Duration cost(std::uint64_t tokens) const {
    return Duration{
        static_cast<Duration::rep>(static_cast<double>(tokens) * nanoseconds_per_token_)};
  }

  double nanoseconds_per_token_ = 0;
  Duration burst_{};
  TimePoint empty_at_ = TimePoint::min();
};

}  // namespace gossipod
