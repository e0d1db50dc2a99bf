// The broadcast number of a multicast message that is also gossiped. It encodes the upper 39 bits
// of the session and the lower 24 bits of the index, so that a receiver recognizes the gossiped
// copy however late it arrives. Older releases forward the number unchanged.
#pragma once

#include <cstdint>

#include "wire/multicast_frame.h"

namespace gossipod::swim {

struct GossipNumber {
  static constexpr unsigned index_bits = 24;
  static constexpr std::uint64_t index_mask = (std::uint64_t{1} << index_bits) - 1;
  static constexpr unsigned session_shift = index_bits + 1;

  std::uint64_t session_prefix = 0;
  std::uint64_t short_index = 0;

  // The index also goes into the upper half, which older releases use as the broadcast's ID.
  [[nodiscard]] static constexpr std::int64_t of(std::uint64_t session, wire::MessageIndex index) {
    const std::uint64_t low = index & index_mask;
    return static_cast<std::int64_t>((((session >> session_shift) << index_bits) | low) ^
                                     (low << 32U));
  }
  [[nodiscard]] static constexpr GossipNumber parse(std::int64_t number) {
    const auto bits = static_cast<std::uint64_t>(number);
    const std::uint64_t low = bits & index_mask;
    return {(bits ^ (low << 32U)) >> index_bits, low};
  }

  [[nodiscard]] constexpr bool is_of(std::uint64_t session) const {
    return session >> session_shift == session_prefix;
  }
  // The full index that is closest to `near`.
  [[nodiscard]] constexpr wire::MessageIndex index(wire::MessageIndex near) const {
    const std::uint64_t ahead = (short_index - near) & index_mask;
    const std::uint64_t behind = index_mask + 1 - ahead;
    return ahead <= behind || behind > near ? near + ahead : near - behind;
  }
};

}  // namespace gossipod::swim
