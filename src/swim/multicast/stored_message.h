// StoredMessage: a multicast message as its origin or a receiver keeps it for retransmission.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "swim/members/absences.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim {

using wire::MessageIndex;

// The longest outage that a member catches up from.
inline constexpr Duration multicast_outage_max =
    std::chrono::seconds{limits::multicast_retention_seconds};
// How long a message is kept for a member that does not respond. It includes the time to notice
// that the member is back.
inline constexpr Duration multicast_retention = multicast_outage_max + std::chrono::seconds{10};
// How long receivers report the messages of an origin that is gone.
inline constexpr Duration multicast_notice_period = Absences::memory;

[[nodiscard]] inline std::uint32_t to_wire_milliseconds(Duration span) {
  return static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(span / std::chrono::milliseconds{1}, 0, UINT32_MAX));
}

struct StoredMessage {
  std::vector<std::uint8_t> payload{};
  TimePoint accepted{};  // by the origin, on this node's clock
  TimePoint deadline = never;
  wire::Content content = wire::Content::broadcast;
  bool gossiped = false;  // at the origin: it was also passed to the gossip queue

  // The memory that a message of that size uses.
  [[nodiscard]] static std::size_t cost(std::size_t size) { return size + 96; }

  [[nodiscard]] wire::MessagePiece piece(TimePoint now, MessageIndex index) const {
    if (now >= deadline) return {.index = index, .content = wire::Content::expired};
    return {.index = index,
            .content = content,
            .age_ms = to_wire_milliseconds(now - accepted),
            .lifetime_ms =
                deadline == never ? 0 : std::max(to_wire_milliseconds(deadline - accepted), 1U),
            .bytes = payload};
  }
};

// A position in the messages of a session, which may be inside a fragmented message.
struct SendPosition {
  MessageIndex index = 0;
  std::uint32_t offset = 0;

  // Adds as much of the message at this position as fits, and advances. Returns true if the frame
  // now holds the end of the message.
  bool add_to(wire::FrameWriter& frame, TimePoint now, const StoredMessage& message) {
    const wire::MessagePiece piece = message.piece(now, index);
    const auto rest = frame.add(piece, piece.bytes.empty() ? 0 : offset);
    if (!rest) return false;
    *this = *rest == piece.bytes.size() ? SendPosition{index + 1} : SendPosition{index, *rest};
    return offset == 0;
  }
};

}  // namespace gossipod::swim
