// StoredMessage: a multicast message as its origin or a receiver keeps it for retransmission.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/swim/types.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

#include "swim/members/absences.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim {

using wire::MessageIndex;
using wire::Position;

// The longest outage that a member catches up from.
inline constexpr Duration multicast_outage_max =
    std::chrono::seconds{limits::multicast_retention_seconds};
// How long a message is kept for a member that does not respond, counted from that member's last
// progress if that is later. It includes the time to notice that the member is back.
inline constexpr Duration multicast_retention = multicast_outage_max + std::chrono::seconds{10};
// How long receivers report the messages of an origin that is gone.
inline constexpr Duration multicast_notice_period = Absences::memory;

[[nodiscard]] inline std::uint32_t to_wire_milliseconds(Duration span) {
  return static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(span / std::chrono::milliseconds{1}, 0, UINT32_MAX));
}

struct StoredMessage {
  Bytes payload{};       // borrowed
  TimePoint accepted{};  // by the origin, on this node's clock
  TimePoint deadline = never;
  wire::Content content = wire::Content::broadcast;

  // The memory that a message of that size uses.
  [[nodiscard]] static std::size_t cost(std::size_t size) {
    return size + multicast_message_overhead;
  }

  [[nodiscard]] wire::MessagePiece piece(TimePoint now, MessageIndex index) const {
    if (now >= deadline) return {.index = index, .content = wire::Content::expired};
    return {.index = index,
            .content = content,
            .age_ms = to_wire_milliseconds(now - accepted),
            .lifetime_ms =
                deadline == never ? 0 : std::max(to_wire_milliseconds(deadline - accepted), 1U),
            .bytes = payload};
  }

  // Adds as much of this message from `position` on as fits, and advances it. Returns true if the
  // frame now holds the end of the message.
  bool add_to(wire::FrameWriter& frame, TimePoint now, Position& position) const {
    if (deadline == never && position.offset == 0 &&
        frame.add_plain(position.index, content, to_wire_milliseconds(now - accepted), payload)) {
      ++position.index;
      return true;
    }
    const wire::MessagePiece whole = piece(now, position.index);
    // The message may have expired, and the offset may come from an ack.
    const auto rest = frame.add(whole, position.offset < whole.bytes.size() ? position.offset : 0);
    if (!rest) return false;
    const bool is_complete = *rest == whole.bytes.size();
    position = is_complete ? Position{position.index + 1} : Position{position.index, *rest};
    return is_complete;
  }
};

}  // namespace gossipod::swim
