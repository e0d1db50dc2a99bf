// A broadcast's number, which members use for deduplication. It consists of a random 31-bit id and
// a hash of the payload. The short wire mark carries only the id, and the receiver computes the
// hash. The long mark carries the whole number. Both forms identify the same broadcast, and two
// broadcasts collide with a probability of 2^-63.
//
// The numbers of gossip_number.h have no short mark.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/time.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "swim/common/digest.h"
#include "wire/age.h"

namespace gossipod::swim {

// This hash must never change. It reads the payload in little-endian words of eight bytes.
[[nodiscard]] constexpr std::int64_t broadcast_number(std::uint32_t id, Bytes payload) {
  std::uint64_t hash = payload.size();
  for (std::size_t at = 0; at < payload.size(); at += 8) {
    const std::size_t left = std::min<std::size_t>(payload.size() - at, 8);
    std::uint64_t word = 0;
    for (std::size_t i = 0; i < left; ++i) word |= std::uint64_t{payload[at + i]} << (8 * i);
    hash = (hash ^ word) * golden_ratio;
    hash ^= hash >> 32;
  }
  hash *= golden_ratio;
  return static_cast<std::int64_t>(std::uint64_t{id} << 32 | hash >> 32);
}

[[nodiscard]] constexpr std::uint32_t broadcast_id(std::int64_t number) {
  return static_cast<std::uint32_t>(static_cast<std::uint64_t>(number) >> 32);
}

[[nodiscard]] constexpr bool has_short_mark(std::int64_t number, Bytes payload) {
  const std::uint32_t id = broadcast_id(number);
  return id != 0 && id <= 0x7fff'ffffu && number == broadcast_number(id, payload);
}

// What a mark says besides the number.
struct Provenance {
  std::optional<TimePoint> sent_at{};
  std::string message_id{};  // an encoded wire::MessageId, if the broadcast was also multicast
  std::string origin_name{};

  // What the ID adds to a mark.
  [[nodiscard]] std::size_t id_bytes() const {
    return message_id.empty() ? 0 : message_id.size() + 5;
  }
};

[[nodiscard]] inline wire::Nack mark_of(std::int64_t number, bool short_one, TimePoint now = {},
                                        const Provenance& provenance = {}) {
  const std::uint32_t age = wire::encode_age(now, provenance.sent_at);
  if (short_one)
    return {
        .broadcast_id = broadcast_id(number), .age = age, .sender_name = provenance.origin_name};
  return {.broadcast = number,
          .age = age,
          .message_id = as_bytes(provenance.message_id),
          .sender_name = provenance.origin_name};
}

}  // namespace gossipod::swim
