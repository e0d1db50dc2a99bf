// BurstPacer: ends a long series of packets with a short pause. The event loop then gets to read,
// so probes are answered and acks do not pile up.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace gossipod::swim {

class BurstPacer {
 public:
  // Returns false during a pause. Starts one after a full burst, or if it is before `not_before`.
  [[nodiscard]] bool allows(TimePoint now, TimePoint not_before = TimePoint::min()) {
    on_deadline(now);
    if (resume_at_ != never) return false;
    if (sent_ < burst_packets && not_before <= now) return true;
    sent_ = 0;
    resume_at_ = std::max(now + pause, not_before);
    return false;
  }
  void on_sent() { ++sent_; }
  void on_idle() { sent_ = 0; }
  void on_deadline(TimePoint now) {
    if (resume_at_ <= now) resume_at_ = never;
  }
  [[nodiscard]] TimePoint next_deadline() const { return resume_at_; }

 private:
  static constexpr std::uint32_t burst_packets = 48;
  static constexpr Duration pause = std::chrono::microseconds{100};
  static_assert(burst_packets < limits::datagrams_a_turn);

  std::uint32_t sent_ = 0;  // since the last pause
  TimePoint resume_at_ = never;
};

}  // namespace gossipod::swim
