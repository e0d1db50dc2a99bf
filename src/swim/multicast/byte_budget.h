// ByteBudget: a token bucket that counts bytes. It may be overdrawn once, so that a single item
// larger than the bucket still passes.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <cstdint>

namespace gossipod::swim {

class ByteBudget {
 public:
  // The bucket holds what accrues in `burst`.
  ByteBudget(std::uint32_t bytes_per_second, Duration burst)
      : nanoseconds_per_byte_{1e9 / bytes_per_second}, burst_{burst} {}

  [[nodiscard]] bool allows(TimePoint now) const { return now >= empty_at_; }
  [[nodiscard]] TimePoint allows_from() const { return empty_at_; }
  void spend(TimePoint now, std::uint64_t bytes) {
    const double cost = static_cast<double>(bytes) * nanoseconds_per_byte_;
    empty_at_ = std::max(empty_at_, now - burst_) + Duration{static_cast<Duration::rep>(cost)};
  }

 private:
  double nanoseconds_per_byte_;
  Duration burst_;
  TimePoint empty_at_ = TimePoint::min();
};

}  // namespace gossipod::swim
