// Merges two state changes of one member, so that an event queue holds at most one for each.
#pragma once

#include <gossipod/state.h>

#include <cstddef>
#include <cstdint>
#include <utility>

namespace gossipod::cluster {

enum class Merged : std::uint8_t {
  in_place,  // the merged event keeps its place in the queue
  to_back,   // it moves behind the join, leave or death that made the map appear or disappear
  nothing,   // no event remains
};

// `members` is the number of members for which a change waits.
inline Merged merge_changes(StateChanged& waiting, StateChanged&& next, std::size_t members) {
  // A map that came and went is still reported, because the application may have read it. The limit
  // is for applications that never fetch events, while members come and go under new names.
  constexpr std::size_t members_reported_max = 16'384;
  const bool same_presence = waiting.after.has_value() == next.after.has_value();
  waiting.after = std::move(next.after);
  if (same_presence) return Merged::in_place;
  const bool reported = waiting.before || waiting.after || members <= members_reported_max;
  return reported ? Merged::to_back : Merged::nothing;
}

}  // namespace gossipod::cluster
