// Adds the bytes of a message to a PacketBuilder as they are.
#pragma once

#include "wire/packet_builder.h"

namespace gossipod::wire {

struct EncodedMessage {
  Bytes bytes;
};

inline void encode(Writer& out, const EncodedMessage& message) { out.raw(message.bytes); }

[[nodiscard]] inline bool add_encoded(PacketBuilder& builder, Bytes bytes) {
  return builder.add(EncodedMessage{bytes});
}

}  // namespace gossipod::wire
