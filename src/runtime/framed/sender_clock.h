// SenderClock: tells from the timestamps in a connection's frames how long each was held up.
//
// Messages carry ages, which a receiver counts on from the packet's arrival. A datagram has the
// kernel's timestamp for that. On a connection, a packet can also wait for seconds in the sender's
// queue, in TCP's retransmissions and in the socket of a paused process. The fastest frame so far
// gives the offset between the two clocks, and every frame is measured against that.
//
// Errors make a packet look younger, as its time on the network does. All numbers wrap around.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace gossipod::runtime {

[[nodiscard]] inline std::uint64_t microseconds_of(TimePoint time) {
  return static_cast<std::uint64_t>(time.time_since_epoch() / std::chrono::microseconds{1});
}

class SenderClock {
 public:
  // Returns how much longer this frame took than the fastest one.
  [[nodiscard]] Duration delay_of(TimePoint now, std::uint64_t sent_at) {
    const std::uint64_t local = microseconds_of(now);
    const std::uint64_t sample = local - sent_at;
    const std::uint64_t drift = local > fastest_at_ ? (local - fastest_at_) / drift_divisor : 0;
    const auto excess = static_cast<std::int64_t>(sample - offset_ - drift);
    if (is_known_ && excess > 0) return std::chrono::microseconds{std::min(excess, delay_max)};
    is_known_ = true;
    offset_ = sample;
    fastest_at_ = local;
    return Duration{0};
  }

  // A reply is sent after its request. If it seems otherwise, the sender's clock has stood still,
  // as in a suspended virtual machine, and the offset starts anew.
  void on_reply(std::uint64_t requested_at, std::uint64_t sent_at) {
    if (static_cast<std::int64_t>(requested_at - sent_at - offset_) > 0) is_known_ = false;
  }

 private:
  static constexpr std::uint64_t drift_divisor = 4096;       // the clocks' rates may differ by that
  static constexpr std::int64_t delay_max = 86'400'000'000;  // a day

  std::uint64_t offset_ = 0;
  std::uint64_t fastest_at_ = 0;
  bool is_known_ = false;
};

}  // namespace gossipod::runtime
