// FrameSize: how long the frames for one member may be. A path or a relay may drop long datagrams
// without notice, so the size steps down while only short frames arrive, and is retried later.
// Heavy loss looks the same, so an occasional frame is longer, and its ack raises the limit.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/time.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace gossipod::swim {

class FrameSize {
 public:
  // By how much the datagram with this serial must be shorter than `packet_bytes`.
  [[nodiscard]] std::size_t reduction(TimePoint now, std::uint32_t serial,
                                      std::size_t packet_bytes) const {
    if (now >= reduced_until_) return 0;
    const std::size_t bytes = is_probe(now, serial) ? probe_limit(serial) : limit_;
    return packet_bytes - std::min(bytes, packet_bytes);
  }

  // True if the frame with this serial may exceed the limit, and must request an ack. It is
  // likely to be lost, so it only carries a copy of what other frames carry.
  [[nodiscard]] bool is_probe(TimePoint now, std::uint32_t serial) const {
    return now < reduced_until_ && serial % probe_interval == 0;
  }
  void on_sent(TimePoint now, std::uint32_t serial, std::size_t datagram_bytes) {
    if (!is_probe(now, serial)) return;
    probe_serial_ = serial;
    probe_bytes_ = static_cast<std::uint16_t>(datagram_bytes);
  }
  void on_arrival(std::uint32_t serial) {
    if (serial == probe_serial_) limit_ = std::max(limit_, std::exchange(probe_bytes_, 0));
  }

  void on_progress() { failures_ = 0; }
  // An ack shows that the retransmissions before it were lost. Returns true if the size has
  // changed.
  bool on_failure(TimePoint now, std::size_t packet_bytes) {
    const std::size_t current = now < reduced_until_ ? limit_ : packet_bytes;
    if (failures_++ == 0) failing_since_ = now;
    // Where round trips are long, there is no time to try each step.
    const Duration took = now - failing_since_;
    const bool hurries = took >= patience;
    if (failures_ < failures_max && !hurries) return false;
    failures_ = 0;
    reduced_until_ = now + std::clamp<Duration>(30 * took, retry_after_min, retry_after_max);
    const auto* next = std::ranges::find_if(steps, [&](std::size_t one) { return one < current; });
    if (hurries) next = &steps.back();
    limit_ = static_cast<std::uint16_t>(next == steps.end() ? current : *next);
    return limit_ != current;
  }

 private:
  static constexpr std::size_t ipv6_bytes = 1232;  // every IPv6 path carries that much
  // From the default to the least that any member is configured for.
  static constexpr std::array<std::size_t, 3> steps{limits::packet_bytes, ipv6_bytes,
                                                    limits::packet_bytes_min};
  static constexpr std::uint8_t failures_max = 4;  // in a row; fewer are common with random loss
  static constexpr std::uint32_t probe_interval = 64;  // frames; more than a window
  static constexpr std::size_t probe_factor = 3;  // bounds the bandwidth that lost probes waste
  static constexpr Duration patience = std::chrono::seconds{1};
  static constexpr Duration retry_after_min = std::chrono::seconds{10};
  static constexpr Duration retry_after_max = std::chrono::minutes{2};

  // Every second probe tries the step that a hurried search has skipped.
  [[nodiscard]] std::size_t probe_limit(std::uint32_t serial) const {
    const bool tries_step = limit_ < ipv6_bytes && serial % (2 * probe_interval) == 0;
    return tries_step ? ipv6_bytes : probe_factor * limit_;
  }

  TimePoint reduced_until_ = TimePoint::min();
  TimePoint failing_since_{};
  std::uint32_t probe_serial_ = 0;
  std::uint16_t probe_bytes_ = 0;
  std::uint16_t limit_ = 0;
  std::uint8_t failures_ = 0;
};

}  // namespace gossipod::swim
