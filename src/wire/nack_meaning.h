// The meanings of a Nack. gossipod's extensions travel as nacks, because memberlist silently
// ignores one that it does not expect. All alternatives borrow from the packet.
#pragma once

#include <gossipod/wire/message.h>
#include <variant>
#include "wire/name_trailer.h"

namespace gossipod::wire {

// A helper has not reached the target of an indirect ping.
struct ProbeNack {
  SequenceNumber sequence;
  Bytes digest;
  std::uint8_t refused = 0;
};
// The next message of the packet is a gossiped broadcast.
struct BroadcastMarker {
  std::int64_t number = 0;
  std::int64_t short_id = 0;
  std::uint32_t age = 0;
  Bytes message_id;
  std::string_view origin_name;
};
struct MulticastBytes {
  Bytes frame;
  std::string_view origin_name;
  std::uint8_t lost_frames = 0;
};
struct StateBytes {
  Bytes frame;
};
// A NameTrailer announces the sender of another message.
using NackMeaning =
    std::variant<ProbeNack, BroadcastMarker, MulticastBytes, StateBytes, NameTrailer>;

[[nodiscard]] inline NackMeaning classify(const Nack& nack) {
  if (!nack.state_frame.empty()) return StateBytes{nack.state_frame};
  const std::string_view name = checked_name(nack.sender_name);
  if (!nack.frame.empty()) return MulticastBytes{nack.frame, name, nack.lost_frames};
  if (nack.broadcast != 0 || nack.broadcast_id != 0) {
    return BroadcastMarker{nack.broadcast, nack.broadcast_id, nack.age, nack.message_id, name};
  }
  if (!name.empty()) return NameTrailer{name, nack.announced};
  return ProbeNack{nack.sequence, nack.digest, nack.refused};
}

}  // namespace gossipod::wire
