// Converts the member list of a Serf node to a snapshot, for rendezvous.h and leader.h.
#pragma once

#include <gossipod/export.h>
#include <gossipod/members.h>
#include <gossipod/serf/types.h>

#include <span>

namespace gossipod::serf {

// Only alive members count in the result: failed ones are dead, and leaving ones have left. The
// metadata holds the encoded tags, which tags_of() decodes.
[[nodiscard]] GOSSIPOD_EXPORT Members members_of(std::span<const Member> members);

}  // namespace gossipod::serf
