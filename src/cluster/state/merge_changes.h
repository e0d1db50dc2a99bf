// Merges two state changes of one member, so that an event queue holds at most one for each.
#pragma once

#include <gossipod/state.h>

#include <cstdint>
#include <utility>

namespace gossipod::cluster {

enum class Merged : std::uint8_t {
  in_place,  // the merged event keeps its place in the queue
  to_back,   // it moves behind the join, leave or death that made the map appear or disappear
  nothing,   // a map appeared and disappeared unseen, so no event remains
};

inline Merged merge_changes(StateChanged& waiting, StateChanged&& next) {
  const bool same_presence = waiting.after.has_value() == next.after.has_value();
  waiting.after = std::move(next.after);
  if (same_presence) return Merged::in_place;
  return waiting.before || waiting.after ? Merged::to_back : Merged::nothing;
}

}  // namespace gossipod::cluster
