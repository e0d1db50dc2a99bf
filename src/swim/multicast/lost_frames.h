// Counts the frames of an origin that did not reach a receiver. Missing messages would not show
// that, because a frame that is only overtaken leaves a gap too.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <cstdint>
#include <utility>

namespace gossipod::swim {

// The receiver's side. A late frame takes its loss back.
class LostFrames {
 public:
  void on_frame(std::uint32_t token, std::uint32_t serial) {
    if (std::exchange(token_, token) != token) serial_ = 0;  // its serials begin anew
    const auto ahead = static_cast<std::int32_t>(serial - serial_);
    if (ahead > 0) count_ += serial - std::exchange(serial_, serial) - 1;
    if (ahead < 0) --count_;
  }
  [[nodiscard]] std::uint8_t count() const { return static_cast<std::uint8_t>(count_); }
  // The difference between two counts, which wrap around.
  [[nodiscard]] static int change(std::uint8_t before, std::uint8_t after) {
    return (after - before + 384) % 256 - 128;
  }

 private:
  std::uint32_t token_ = 0;
  std::uint32_t serial_ = 0;  // the highest
  std::uint32_t count_ = 0;   // wraps around
};

// The origin's side. On a path that reorders frames, it holds back as many as may still arrive.
class LossReports {
 public:
  // Returns the number of frames that are newly lost.
  std::uint32_t add(std::uint8_t count) {
    const int change = LostFrames::change(std::exchange(count_, count), count);
    if (change < 0) {
      const int reach = std::max(reach_, -change);
      in_doubt_ = std::min(in_doubt_ - change + 2 * (reach - reach_), in_doubt_max);
      reach_ = reach;
      return 0;
    }
    const int excused = std::min(change, in_doubt_);
    in_doubt_ -= excused;
    return static_cast<std::uint32_t>(change - excused);
  }

 private:
  static constexpr int in_doubt_max = 48;  // a window

  int in_doubt_ = 0;
  int reach_ = 0;  // the most late frames that one ack has reported
  std::uint8_t count_ = 0;
};

// When a path last lost more than a stray frame.
class LossHistory {
 public:
  void add(TimePoint now, std::uint32_t answered, std::uint32_t missing) {
    const float stray = stray_share * static_cast<float>(answered);
    excess_ = std::clamp(excess_ + static_cast<float>(missing) - stray, 0.0F, excess_max);
    frames_ = std::min(frames_ + answered, frames_min);
    if (missing == 0 || excess_ < excess_max) return;
    lossy_at_ = now;
    frames_ = 0;
  }
  // `never` until enough frames have followed.
  [[nodiscard]] TimePoint lossless_since() const {
    return frames_ < frames_min ? never : lossy_at_;
  }

 private:
  static constexpr float stray_share = 0.02F;
  static constexpr float excess_max = 2.5F;  // frames
  static constexpr std::uint32_t frames_min = 16;

  TimePoint lossy_at_ = TimePoint::min();
  std::uint32_t frames_ = 0;  // since then
  float excess_ = 0;
};

}  // namespace gossipod::swim
