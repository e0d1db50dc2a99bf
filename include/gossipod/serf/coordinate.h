// Coordinate: a member's place in a space where distances are round trips. Dabek and others,
// "Vivaldi" (SIGCOMM 2004), with Serf's additions. Unit: seconds.
#pragma once

#include <gossipod/export.h>
#include <gossipod/time.h>

#include <array>

namespace gossipod::serf {

struct Coordinate {
  std::array<double, 8> vec{};
  double error = 1.5;     // how little it is to be trusted
  double adjustment = 0;  // what the space cannot show
  double height = 10e-6;  // the way from the member into the network
  friend bool operator==(const Coordinate&, const Coordinate&) = default;
};

// The estimated round trip.
[[nodiscard]] GOSSIPOD_EXPORT Duration distance(const Coordinate& a, const Coordinate& b);

}  // namespace gossipod::serf
