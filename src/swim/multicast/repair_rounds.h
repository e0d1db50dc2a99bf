// RepairRounds: a receiver's state for the members that it repairs, for one session. A round is
// the frames in response to one ack. Its number travels in `time_ms`, which the next ack repeats.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/time.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/multicast/frame_queue.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim {

class RepairRounds {
 public:
  // 0 before the first round.
  [[nodiscard]] std::uint16_t number(const Endpoint& member) const {
    const auto found = std::ranges::find(members_, member, &Member::endpoint);
    return found == members_.end() ? std::uint16_t{0} : found->round;
  }
  // When a member last showed that a round had helped it.
  [[nodiscard]] TimePoint progress_at() const { return progress_at_; }

  // Returns the size of the new round's frames, or nullopt if the ack precedes the last round.
  // `first` is the first message that the member lacks and this node has.
  std::optional<FrameQueue::Size> begin(TimePoint now, const Endpoint& member,
                                        const wire::AckFrame& ack, wire::MessageIndex first) {
    const auto found = std::ranges::find(members_, member, &Member::endpoint);
    if (found == members_.end()) {
      if (members_.size() == members_max) members_.erase(members_.begin());
      members_.push_back({.endpoint = member, .first = first});
      return FrameQueue::Size::smallest;  // many receivers may respond at once
    }
    if (ack.time_ms != found->round) return std::nullopt;
    const bool progressed = first > found->first;
    if (progressed) progress_at_ = now;
    if (found->was_large) {
      // The last short frames may have caused the progress, so one retry proves nothing.
      const int after_progress = found->failures == failures_max ? failures_max - 1 : 0;
      found->failures = progressed ? after_progress : std::min(found->failures + 1, failures_max);
    }
    found->first = first;
    ++found->round;
    found->was_large = found->failures < failures_max || found->round % retry_rounds == 0;
    return found->was_large ? FrameQueue::Size::largest : FrameQueue::Size::smallest;
  }

 private:
  static constexpr std::size_t members_max = 64;
  // After so many fruitless rounds in a row, the path is assumed to drop large datagrams.
  static constexpr int failures_max = 4;
  static constexpr int retry_rounds = 16;

  struct Member {
    Endpoint endpoint{};
    wire::MessageIndex first = 0;  // of the last round
    std::uint16_t round = 1;
    int failures = 0;
    bool was_large = false;
  };

  std::vector<Member> members_;
  TimePoint progress_at_ = TimePoint::min();
};

}  // namespace gossipod::swim
