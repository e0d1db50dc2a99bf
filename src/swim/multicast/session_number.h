// The number of a multicast session: 25 random bits, a constant tag of 14 bits, 13 random bits, and
// a 12-bit hash of the origin's name.
//
// The hash tells the origin from another member that uses its address later. The tag is also in the
// number of a gossiped copy, whose marker may have no room for the message's ID.
#pragma once

#include <cstdint>
#include <string_view>

#include "swim/common/digest.h"
#include "swim/multicast/gossip_number.h"

namespace gossipod::swim {

inline constexpr std::uint64_t session_tag = 0x2c5b;
inline constexpr std::uint64_t session_tag_mask = 0x3fff;

[[nodiscard]] constexpr std::uint64_t session_number(std::uint64_t random, std::string_view name) {
  constexpr unsigned name_bits = 12;
  const std::uint64_t named =
      random >> name_bits << name_bits | common_hash(name) >> (64 - name_bits);
  return (named & ~(session_tag_mask << GossipNumber::session_shift)) |
         session_tag << GossipNumber::session_shift;
}

[[nodiscard]] constexpr bool is_session_of(std::uint64_t session, std::string_view name) {
  return session == session_number(session, name);
}

[[nodiscard]] constexpr bool has_session_tag(std::int64_t gossip_number) {
  return (GossipNumber::parse(gossip_number).session_prefix & session_tag_mask) == session_tag;
}

}  // namespace gossipod::swim
