// C structs for snapshots of replicated state and for their changes.
#pragma once

#include <gossipod/c.h>
#include <gossipod/state.h>

struct gossipod_state {
  gossipod::State map;
};

namespace gossipod::capi {

[[nodiscard]] inline gossipod_stamp stamp_of(const Stamp& stamp) {
  return {.generation = stamp.generation, .version = stamp.version};
}

// A gossipod_state_change that points into this object and into the StateChanged.
struct StateChangeView : gossipod_state_change {
  explicit StateChangeView(const StateChanged& change);
  StateChangeView(const StateChangeView&) = delete;
  StateChangeView& operator=(const StateChangeView&) = delete;

 private:
  gossipod_state before_;
  gossipod_state after_;
};

}  // namespace gossipod::capi
