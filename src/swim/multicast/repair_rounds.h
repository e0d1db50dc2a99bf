// RepairRounds: a receiver's state for the members that it repairs, for one session. A round is
// the frames in response to one ack. Each frame has a number in `time_ms`, which its ack repeats.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/limits.h>
#include <gossipod/time.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "swim/multicast/frame_size.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim {

class RepairRounds {
 public:
  // So many frames at the end of a round request an ack, so that a loss rarely interrupts the
  // exchange.
  static constexpr std::uint8_t asking_frames = 3;
  static constexpr std::size_t frames_max = 48;  // of a round

  struct Frame {
    std::uint16_t number = 0;
    std::size_t reduction = 0;  // as in FrameSize
    bool is_probe = false;
  };

  struct Member {
    // All offers between two rounds have this number.
    [[nodiscard]] std::uint16_t offer_number() const {
      return static_cast<std::uint16_t>(last_frame + 1);
    }
    Frame next_frame(TimePoint now, std::size_t packet_bytes) {
      ++last_frame;
      // The first round has short frames, because many receivers may respond at once.
      const std::size_t reduction = is_first_round ? packet_bytes - limits::packet_bytes_min
                                                   : size.reduction(now, last_frame, packet_bytes);
      return {last_frame, reduction, size.is_probe(now, last_frame)};
    }
    void on_sent(TimePoint now, std::size_t datagram_bytes, bool ends_round) {
      if (!ends_round) asks_from = offer_number();
      size.on_sent(now, last_frame, datagram_bytes);
    }
    // A queue that overflows drops the end of a round, so only the next offer is answered. Random
    // loss rarely does that twice in a row.
    void resize_round(bool end_was_lost) {
      const bool repeats = std::exchange(lost_its_end, end_was_lost);
      const std::size_t smaller = repeats ? frames / 2 : frames;
      frames =
          std::clamp<std::size_t>(end_was_lost ? smaller : frames + 1 + frames / 16, 1, frames_max);
    }

    Endpoint endpoint{};
    wire::Position first{};  // where the last round began
    FrameSize size{};
    std::size_t frames = frames_max;  // the limit for a round
    std::uint16_t last_frame = 0;
    std::uint16_t asks_from = 1;  // the ack of this frame or a later one begins the next round
    bool is_first_round = true;
    bool lost_its_end = false;  // the last round
  };

  // Before the first round it is the highest number, because 0 marks an older release.
  [[nodiscard]] std::uint16_t offer_number(const Endpoint& member) const {
    const auto found = std::ranges::find(members_, member, &Member::endpoint);
    return found == members_.end() ? std::uint16_t{UINT16_MAX} : found->offer_number();
  }
  // When a member last showed that a round had helped it.
  [[nodiscard]] TimePoint progress_at() const { return progress_at_; }

  // Returns null if the ack precedes the end of the last round. `first` is the first position that
  // the member lacks and this node has.
  Member* begin(TimePoint now, const Endpoint& member, const wire::AckFrame& ack,
                wire::Position first, std::size_t packet_bytes) {
    const auto found = std::ranges::find(members_, member, &Member::endpoint);
    if (found == members_.end()) {
      if (members_.size() == members_max) members_.erase(members_.begin());
      return &members_.emplace_back(Member{.endpoint = member, .first = first});
    }
    found->size.on_arrival(ack.time_ms);
    const auto distance = [&](std::uint16_t number) {
      return static_cast<std::uint16_t>(number - found->asks_from);
    };
    if (distance(ack.time_ms) > distance(found->offer_number())) return nullptr;
    if (first > found->first) progress_at_ = now;
    // If only an offer is answered, the progress may be the work of the origin or another peer.
    if (first > found->first && ack.time_ms != found->offer_number()) {
      found->size.on_progress();
    } else if (!found->is_first_round) {
      found->size.on_failure(now, packet_bytes);
    }
    found->resize_round(ack.time_ms == found->offer_number());
    found->first = first;
    found->is_first_round = false;
    found->last_frame = found->offer_number();
    found->asks_from = found->offer_number();
    return &*found;
  }

 private:
  static constexpr std::size_t members_max = 64;

  std::vector<Member> members_;
  TimePoint progress_at_ = TimePoint::min();
};

}  // namespace gossipod::swim
