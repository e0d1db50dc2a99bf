// The number of a multicast session. Its upper 39 bits are random, and the others are a hash of the
// origin's name. That tells the origin from another member that uses its address later. Releases
// before 0.6 draw all bits at random.
#pragma once

#include <cstdint>
#include <string_view>

#include "swim/multicast/gossip_number.h"
#include "swim/sync/digest.h"

namespace gossipod::swim {

[[nodiscard]] constexpr std::uint64_t session_number(std::uint64_t random, std::string_view name) {
  constexpr unsigned name_bits = GossipNumber::session_shift;
  return random >> name_bits << name_bits | common_hash(name) >> (64 - name_bits);
}

[[nodiscard]] constexpr bool is_session_of(std::uint64_t session, std::string_view name) {
  return session == session_number(session, name);
}

}  // namespace gossipod::swim
