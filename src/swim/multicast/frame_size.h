// FrameSize: how long the frames for one member may be. A path or a relay may drop long datagrams
// without notice, so the size steps down while only short frames arrive, and is retried later.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/time.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace gossipod::swim {

class FrameSize {
 public:
  // By how much a datagram must be shorter than `packet_bytes`.
  [[nodiscard]] std::size_t reduction(TimePoint now, std::size_t packet_bytes) const {
    return now < reduced_until_ ? packet_bytes - limit_ : 0;
  }

  void on_progress() { failures_ = 0; }
  // An ack shows that the retransmissions before it were lost. Returns true if the size has
  // changed.
  bool on_failure(TimePoint now, std::size_t packet_bytes) {
    const std::size_t current = packet_bytes - reduction(now, packet_bytes);
    if (++failures_ < failures_max) return false;
    failures_ = 0;
    reduced_until_ = now + retry_after;
    const auto* next = std::ranges::find_if(steps, [&](std::size_t one) { return one < current; });
    limit_ = static_cast<std::uint16_t>(next == steps.end() ? current : *next);
    return limit_ != current;
  }

 private:
  // The default, what IPv6 guarantees, and the least that any member is configured for.
  static constexpr std::array<std::size_t, 3> steps{limits::packet_bytes, 1232,
                                                    limits::packet_bytes_min};
  static constexpr std::uint8_t failures_max = 4;  // in a row; fewer are common with random loss
  static constexpr Duration retry_after = std::chrono::seconds{10};

  TimePoint reduced_until_ = TimePoint::min();
  std::uint16_t limit_ = 0;
  std::uint8_t failures_ = 0;
};

}  // namespace gossipod::swim
