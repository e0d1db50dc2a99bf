// MessageId: the place of a message in its origin's multicast session. A gossiped copy carries it,
// so that a member that has only this copy can pass the message on, or report it as missed.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/endpoint.h>

#include <cstdint>
#include <optional>
#include <string>

#include "wire/endpoint_codec.h"
#include "wire/multicast_frame.h"
#include "wire/struct_codec.h"

namespace gossipod::wire {

struct MessageId {
  std::uint64_t session = 0;
  MessageIndex index = 0;
  Endpoint origin{};
};

[[nodiscard]] inline std::string encode_message_id(const MessageId& id) {
  return write_string([&](Writer& out) {
    write_endpoint(out.unsigned_integer(id.session).unsigned_integer(id.index), id.origin);
  });
}

// Returns nullopt unless `bytes` are exactly one ID.
[[nodiscard]] inline std::optional<MessageId> decode_message_id(Bytes bytes) {
  Reader in{bytes};
  MessageId id;
  id.session = in.unsigned_integer(UINT64_MAX);
  id.index = in.unsigned_integer(message_index_max);
  id.origin = read_endpoint(in);
  return in.ok() && in.consumed() == bytes.size() ? std::optional{id} : std::nullopt;
}

}  // namespace gossipod::wire
