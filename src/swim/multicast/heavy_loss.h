// HeavyLoss: notices that the path to a member loses most frames, which is more than random loss
// explains. The cause is then a policer, or a queue that is never seen empty. Neither shows as a
// delay, so for a while every loss counts as congestion.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace gossipod::swim {

class HeavyLoss {
 public:
  void add(TimePoint now, std::uint32_t answered, std::uint32_t missing) {
    const float weight =
        frames_per_ack_max / std::max<float>(static_cast<float>(answered), frames_per_ack_max);
    answered_ = memory * answered_ + weight * static_cast<float>(answered);
    missing_ = memory * missing_ + weight * static_cast<float>(missing);
    if (is_recent(now) || missing_ < missing_min || missing_ < share_min * answered_) return;
    // The first period is short, because the loss may be chance or an outage.
    periods_ = ends_at_ > now - period_max ? std::min(periods_ + 2, doublings_max) : 0;
    ends_at_ = now + first_period * (1 << periods_);
  }
  [[nodiscard]] bool is_recent(TimePoint now) const { return now < ends_at_; }

 private:
  static constexpr float frames_per_ack_max = 8;  // so that one outage is not enough
  static constexpr float memory = 15.0F / 16;
  static constexpr float missing_min = 16;
  static constexpr float share_min = 0.55F;
  static constexpr int doublings_max = 4;
  static constexpr Duration first_period = std::chrono::seconds{2};
  static constexpr Duration period_max = first_period * (1 << doublings_max);

  TimePoint ends_at_ = TimePoint::min();
  float answered_ = 0;  // frames, with older ones counting less
  float missing_ = 0;
  int periods_ = 0;  // in a row
};

}  // namespace gossipod::swim
