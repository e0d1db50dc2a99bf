// FrameRun: consecutive frames for one member, which the kernel can send and receive as one unit if
// they have the same size. Short frames are therefore padded, if that wastes little.
#pragma once

#include <gossipod/bytes.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace gossipod::swim {

class FrameRun {
 public:
  static constexpr std::size_t frames_max = 48;  // a window

  void begin(std::uint32_t token, std::size_t frames) {
    token_ = token;
    frames_left_ = std::clamp<std::size_t>(frames, 1, frames_max);
    segment_bytes_ = 0;
  }
  void end() { frames_left_ = 0; }
  // Counts a frame. Returns false if it is the last one.
  bool take_frame() { return --frames_left_ > 0; }

  [[nodiscard]] bool is_open() const { return frames_left_ > 0; }
  [[nodiscard]] bool has_padded() const { return segment_bytes_ > 0; }
  [[nodiscard]] std::uint32_t token() const { return token_; }

  // For a frame of `size` bytes at the start of `room` that another one follows. Returns its new
  // size.
  std::size_t pad(MutableBytes room, std::size_t size) {
    constexpr std::size_t slack = 16;  // the numbers in a frame vary in length
    const std::size_t segment = std::min(segment_bytes_, room.size());
    const bool fits = size <= segment && segment - size <= segment / 8;
    segment_bytes_ = fits ? segment : std::min(size + slack, room.size());
    std::ranges::fill(room.subspan(size, segment_bytes_ - size), 0);
    return segment_bytes_;
  }

 private:
  std::size_t frames_left_ = 0;
  std::size_t segment_bytes_ = 0;
  std::uint32_t token_ = 0;
};

}  // namespace gossipod::swim
