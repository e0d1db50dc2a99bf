// Histogram: counts durations in fixed buckets. It is lock-free and does not allocate.
//
// Threads: thread-safe.
#pragma once

#include <gossipod/assert.h>
#include <gossipod/time.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <span>

namespace gossipod::inline v0 {

class Histogram {
 public:
  static constexpr std::size_t bounds_max = 15;

  // Takes the buckets' upper bounds in ascending order. An extra bucket counts larger values.
  Histogram(std::initializer_list<Duration> bounds) : size_{bounds.size()} {
    GOSSIPOD_ASSERT(size_ <= bounds_max && std::ranges::is_sorted(bounds));
    std::ranges::copy(bounds, bounds_.begin());
  }

  void observe(Duration time) {
    std::size_t bucket = 0;
    while (bucket < size_ && bounds_[bucket] < time) ++bucket;
    counts_[bucket].fetch_add(1, std::memory_order_relaxed);
    sum_.fetch_add(std::max(time, Duration{}).count(), std::memory_order_relaxed);
  }

  [[nodiscard]] std::span<const Duration> bounds() const { return {bounds_.data(), size_}; }
  // The count of one bucket (not cumulative). `bucket` ranges from 0 to bounds().size().
  [[nodiscard]] std::uint64_t count(std::size_t bucket) const { return counts_[bucket]; }
  [[nodiscard]] Duration sum() const { return Duration{sum_.load()}; }

 private:
  std::size_t size_;
  std::array<Duration, bounds_max> bounds_{};
  std::array<std::atomic<std::uint64_t>, bounds_max + 1> counts_{};
  std::atomic<Duration::rep> sum_{0};
};

}  // namespace gossipod::inline v0
