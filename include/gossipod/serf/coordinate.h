// Coordinate: a member's network coordinate. The distance between two coordinates estimates the
// round-trip time. See Dabek et al., "Vivaldi" (SIGCOMM 2004), with Serf's extensions. In seconds.
#pragma once

#include <gossipod/export.h>
#include <gossipod/time.h>

#include <array>

namespace gossipod::serf {

struct Coordinate {
  std::array<double, 8> vec{};
  double error = 1.5;     // estimated relative error; lower means more confidence
  double adjustment = 0;  // offset for latency that the Euclidean model cannot represent
  double height = 10e-6;  // latency of the member's access link
  friend bool operator==(const Coordinate&, const Coordinate&) = default;
};

// The estimated round-trip time.
[[nodiscard]] GOSSIPOD_EXPORT Duration distance(const Coordinate& a, const Coordinate& b);

}  // namespace gossipod::serf
