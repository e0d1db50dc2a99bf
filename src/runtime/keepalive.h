// TCP keepalive settings of kept streams (Link::keep), on real sockets and in the virtual network.
#pragma once

namespace gossipod::runtime {

inline constexpr int keepalive_idle_seconds = 25;
inline constexpr int keepalive_interval_seconds = 5;
inline constexpr int keepalive_probes = 3;

}  // namespace gossipod::runtime
