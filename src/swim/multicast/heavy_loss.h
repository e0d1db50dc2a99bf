// HeavyLoss: notices that the path to a member loses most frames. The cause may be a policer, or a
// queue that is never seen empty. Neither shows as a delay, so for a period every loss counts as
// congestion. That is a short trial. If it has reduced the loss, and the loss returns afterwards,
// the overload is confirmed and the periods grow.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace gossipod::swim {

class HeavyLoss {
 public:
  void add(TimePoint now, std::uint32_t answered, std::uint32_t missing, bool follows_timeout) {
    if (answered == 0) return;
    if (is_recent(now)) return add_in_period(now, answered, missing > 0 || follows_timeout);
    const float frames = std::min(static_cast<float>(answered), frames_per_ack_max);
    answered_ = memory * answered_ + frames;
    missing_ =
        memory * missing_ + frames * static_cast<float>(missing) / static_cast<float>(answered);
    if (missing_ >= missing_min && missing_ >= share_min * answered_) begin_period(now);
  }
  // The loss so far may have another cause.
  void forget_unless_confirmed(TimePoint now) {
    if (is_confirmed(now)) return;
    missing_ = 0;
    if (is_recent(now)) ends_at_ = TimePoint::min();
  }
  [[nodiscard]] bool is_recent(TimePoint now) const { return now < ends_at_; }
  [[nodiscard]] bool is_confirmed(TimePoint now) const { return is_recent(now) && periods_ > 0; }

 private:
  void add_in_period(TimePoint now, std::uint32_t answered, bool is_lossy) {
    lossy_acks_ += ((is_lossy ? 1.0F : 0.0F) - lossy_acks_) / 8;
    clean_frames_ = is_lossy ? 0 : clean_frames_ + answered;
    if (clean_frames_ >= clean_frames_max) ends_at_ = now;
    // Other senders may not have slowed down yet.
    if (is_lossy && lossy_acks_ > lasting_share_min) {
      ends_at_ = std::max(ends_at_, now + first_period / 2);
    }
  }

  void begin_period(TimePoint now) {
    const bool has_helped = ends_at_ > now - period_max && lossy_acks_ < reduced_share_max;
    periods_ = has_helped ? std::min(periods_ + 1, 2) : 0;
    ends_at_ = now + std::min(first_period * (1 << (2 * periods_)), period_max);
    lossy_acks_ = lasting_share_min;
    answered_ = missing_ = 0;
    clean_frames_ = 0;
  }

  static constexpr float frames_per_ack_max = 8;  // so that one outage is not enough
  static constexpr float memory = 15.0F / 16;
  static constexpr float missing_min = 16;
  static constexpr float share_min = 0.55F;
  static constexpr float reduced_share_max = 0.35F;
  static constexpr float lasting_share_min = 0.75F;
  static constexpr std::uint32_t clean_frames_max = 32;
  static constexpr Duration first_period = std::chrono::seconds{2};
  static constexpr Duration period_max = std::chrono::seconds{16};  // well within the contract

  TimePoint ends_at_ = TimePoint::min();
  float answered_ = 0;  // frames since the last period, with older ones counting less
  float missing_ = 0;
  float lossy_acks_ = 0;            // their share, among the last ones of a period
  std::uint32_t clean_frames_ = 0;  // in a row
  int periods_ = 0;                 // before this one that have helped
};

}  // namespace gossipod::swim
