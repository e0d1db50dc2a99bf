// StreamDelay: how long the bytes of a stream may have waited for this process. Unlike a datagram,
// they have no time of arrival, so the ages in a push-pull would omit a pause of the process.
#pragma once

#include <gossipod/time.h>

#include <chrono>

namespace gossipod::serf {

class StreamDelay {
 public:
  explicit StreamDelay(TimePoint now) : turn_at_{now} {}

  void on_turn(TimePoint now) {
    if (now - turn_at_ >= longest_gap_ || now - gap_ended_ > reading_time) {
      longest_gap_ = now - turn_at_;
      gap_ended_ = now;
    }
    turn_at_ = now;
  }
  [[nodiscard]] Duration at_most() const { return longest_gap_; }

 private:
  static constexpr Duration reading_time = std::chrono::seconds{2};  // of what has waited

  TimePoint turn_at_;
  Duration longest_gap_{};  // between recent turns
  TimePoint gap_ended_{};
};

}  // namespace gossipod::serf
