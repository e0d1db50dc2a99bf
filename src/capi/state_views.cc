#include "capi/state_views.h"

#include "capi/texts.h"

namespace gossipod::capi {

StateChangeView::StateChangeView(const StateChanged& change)
    : gossipod_state_change{},
      before_{change.before.value_or(State{})},
      after_{change.after.value_or(State{})} {
  struct_size = sizeof(gossipod_state_change);
  member = bytes_of(change.member);
  before = change.before ? &before_ : nullptr;
  after = change.after ? &after_ : nullptr;
}

}  // namespace gossipod::capi
