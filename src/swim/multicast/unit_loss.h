// The kernel carries consecutive datagrams of one size for one receiver as a unit. A firewall or a
// faulty driver may drop such units without notice, while single datagrams arrive.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/datagram_unit.h"
#include "swim/multicast/lost_frames.h"

namespace gossipod::swim {

// The latest frames that could form a unit.
class FrameStreak {
 public:
  void add(TimePoint now, std::uint32_t token, std::size_t bytes) {
    const bool continues = at_ == now && token_ == token;
    // Only the last frame of a unit may be shorter.
    unit_frames_ = continues && bytes <= unit_bytes_ ? unit_frames_ + 1 : 1;
    unit_bytes_ = unit_frames_ == 1 || bytes == unit_bytes_ ? bytes : 0;
    at_ = now;
    token_ = token;
  }
  [[nodiscard]] std::uint32_t unit_frames() const { return unit_frames_; }

 private:
  TimePoint at_ = TimePoint::min();
  std::size_t unit_bytes_ = 0;
  std::uint32_t token_ = 0;
  std::uint32_t unit_frames_ = 0;
};

// Follows one unit to a member at a time. After several losses in a row the member gets no units
// for a while, which doubles until a unit arrives.
class UnitLoss {
 public:
  [[nodiscard]] bool allows_units(TimePoint now) const { return now >= paused_until_; }

  // The frame with this serial is the last of `unit_frames` so far.
  void on_sent(std::uint32_t serial, std::uint32_t unit_frames) {
    if (unit_frames < unit_datagrams_min) return;
    if (frames_ == 0) {
      lost_ = 0;
    } else if (unit_frames != frames_ + 1U || serial != last_ + 1) {
      return;
    }
    last_ = serial;
    frames_ = static_cast<std::uint8_t>(unit_frames);
  }

  // The arguments are fields of wire::AckFrame.
  void on_ack(TimePoint now, std::uint32_t serial, std::uint8_t lost_frames) {
    const int newly_lost = LostFrames::change(std::exchange(reported_, lost_frames), lost_frames);
    const auto behind = static_cast<std::int32_t>(last_ - serial);
    if (frames_ == 0 || std::cmp_greater_equal(behind, frames_)) return;
    lost_ = static_cast<std::int16_t>(lost_ + newly_lost);
    if (behind > 0) return;
    // The ends of a unit may have been split off, and have arrived.
    const int lost_min = std::max<int>(unit_datagrams_min, std::exchange(frames_, 0) / 2);
    failures_ = lost_ >= lost_min ? std::min<std::uint8_t>(failures_ + 1, failures_max) : 0;
    if (failures_ < failures_min) return;
    paused_until_ = now + first_pause * (1 << (failures_ - failures_min));
  }

 private:
  static constexpr std::uint8_t failures_min = 4;  // fewer are common with congestion
  static constexpr std::uint8_t failures_max = failures_min + 6;
  static constexpr Duration first_pause = std::chrono::seconds{1};

  TimePoint paused_until_ = TimePoint::min();
  std::uint32_t last_ = 0;   // the serial that ends the unit
  std::int16_t lost_ = 0;    // frames, in the acks that cover it
  std::uint8_t frames_ = 0;  // 0 if no unit is followed
  std::uint8_t reported_ = 0;
  std::uint8_t failures_ = 0;
};

}  // namespace gossipod::swim
