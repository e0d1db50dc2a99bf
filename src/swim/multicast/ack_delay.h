// AckDelay: holds back this node's acks for a moment while its application is behind with reading.
// The senders then wait, instead of overflowing its queue.
#pragma once

#include <chrono>
#include <optional>

#include "swim/multicast/frame_queue.h"

namespace gossipod::swim {

class AckDelay {
 public:
  AckDelay(Context& context, const MemberTable& table) : held_{context, table} {}

  void extend(TimePoint now) { active_until_ = now + 2 * delay; }
  // The queue for an ack that is written now.
  [[nodiscard]] FrameQueue& queue_for(TimePoint now, FrameQueue& immediate) {
    if (now >= active_until_ && held_.empty()) return immediate;
    if (held_.empty()) release_at_ = now + delay;
    return held_;
  }

  void on_deadline(TimePoint now) {
    if (release_at_ <= now) release_at_ = never;
  }
  [[nodiscard]] TimePoint next_deadline() const { return release_at_; }
  [[nodiscard]] std::optional<WrittenFrame> poll(MutableBytes out) {
    return release_at_ == never && !held_.empty() ? held_.poll(out) : std::nullopt;
  }

 private:
  // Shorter than any timeout of a sender.
  static constexpr Duration delay = std::chrono::milliseconds{10};

  FrameQueue held_;
  TimePoint active_until_ = TimePoint::min();
  TimePoint release_at_ = never;
};

}  // namespace gossipod::swim
