// Keeps a key change from locking out members that cannot take part in it.
#pragma once

#include <gossipod/serf.h>

#include "app/agent/view/view.h"

namespace gossipod::app::agent {

// For a change of the primary key or a removal. Fails with key_absent if the agent has yet to
// join, or names the failed members and those that only the snapshot lists.
[[nodiscard]] Result<void> check_rotation(const Serf& node, const View& view);

}  // namespace gossipod::app::agent
