// Keeps a key change from locking out members that have failed, and so cannot take part in it.
#pragma once

#include <gossipod/serf.h>

namespace gossipod::app::agent {

// For a change of the primary key or a removal. Fails with key_absent, and names the failed members
// and those that only the snapshot lists.
[[nodiscard]] Result<void> check_no_member_may_return(const Serf& node);

}  // namespace gossipod::app::agent
