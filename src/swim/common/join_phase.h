// JoinPhase: how many members are joining together with this node. Only MassJoin changes it.
#pragma once

namespace gossipod::swim {

struct JoinPhase {
  bool catching_up = false;  // thousands: see CatchUp
  bool in_a_crowd = false;   // hundreds or more
  bool mass_start = false;   // hundreds, and all of them catch up by push-pull: see Formation
};

}  // namespace gossipod::swim
