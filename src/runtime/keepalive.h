// TCP keepalive of kept streams (Link::keep). The idle time is below the shortest common idle
// timeout of NATs and load balancers (30 s). A half-open connection fails after at most
// idle + probes * interval = 40 s.
#pragma once

namespace gossipod::runtime {

inline constexpr int keepalive_idle_seconds = 25;
inline constexpr int keepalive_interval_seconds = 5;
inline constexpr int keepalive_probes = 3;

}  // namespace gossipod::runtime
