// WriteLoad: whether the whole cluster writes often. If it does not, state traffic is not what
// delays a node, and holding it back would not help.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace gossipod::swim {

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

}  // namespace gossipod::swim
