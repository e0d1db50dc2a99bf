// The size from which sockets combine datagrams into a unit. The protocol must know it to notice a
// path that drops units.
#pragma once

#include <cstdint>

namespace gossipod {

// A smaller unit saves little, and losing it would take a probe and its repetition together.
inline constexpr std::uint32_t unit_datagrams_min = 4;
// The padding in the trial of a path. No unit of user datagrams is larger than that trial.
inline constexpr std::uint32_t unit_trial_datagrams = 16;

}  // namespace gossipod
