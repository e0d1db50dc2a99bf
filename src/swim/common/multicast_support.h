// How a ping asks for its target's uptime and multicast, and what the ack says about the latter.
#pragma once

#include <gossipod/wire/message.h>

#include <cstdint>

namespace gossipod::swim {

// The values of Ping::uptime.
inline constexpr std::uint8_t uptime_query = 1;
inline constexpr std::uint8_t support_query = 2;  // also asks whether the member has multicast

// The values of Ack::multicast. A direct UDP ack omits the second.
inline constexpr std::uint8_t multicast_supported = 1;
inline constexpr std::uint8_t multicast_unsupported = 2;

// For the direct UDP ack of a support query.
[[nodiscard]] inline std::uint8_t support_shown_by(const wire::Ack& ack) {
  return ack.multicast == 0 ? multicast_unsupported : ack.multicast;
}

}  // namespace gossipod::swim
