// The number of a broadcast, by which each member knows whether it has had it: an id of 31 bits
// that its author draws, and a hash of what it says. The short mark on the wire has the id, and
// each reader adds the hash; the one that our first release knows has the whole number. So both
// name the same broadcast, and two are taken for one with a probability of 2^-63.
//
// That release drew the whole number: those have no short mark.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "swim/sync/digest.h"

namespace gossipod::swim {

// All releases compute the same, for ever. Eight bytes at a time, the first is the lowest.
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

[[nodiscard]] constexpr wire::Nack mark_of(std::int64_t number, bool short_one) {
  if (!short_one) return {.broadcast = number};
  return {.broadcast_id = broadcast_id(number)};
}

}  // namespace gossipod::swim
