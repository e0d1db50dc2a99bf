// Cause: why a node came to believe what an event tells. Evidence: what showed it that a member is
// dead.
#pragma once

#include <gossipod/export.h>

#include <cstdint>

namespace gossipod::inline v0 {

// The numbers are stable.
enum class Cause : std::uint8_t {
  unknown = 0,    // nothing is known, or there is nothing to know
  own_probe = 1,  // it did not answer our own probe, directly or by others
  claim = 2,      // another member said so
  suspicion = 3,  // it was suspected, and did not contradict in time
  goodbye = 4,    // it said so itself
  removal = 5,    // remove() was called here
};
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Cause cause);

// The numbers are stable.
enum class Evidence : std::uint8_t {
  none = 0,        // we did not find it out ourselves
  silence = 1,     // it did not answer, nor contradict
  refused = 2,     // the same, and connections to it were refused
  bond_ended = 3,  // an idle connection without a proxy was closed, and new ones were refused
};
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Evidence evidence);

}  // namespace gossipod::inline v0
