// Keeps a change of the primary key, or a removal, from locking out members.
#pragma once

#include <gossipod/serf/types.h>

#include <string>

#include "app/agent/view/view.h"

namespace gossipod::app::agent {

// `listing` is the current result of KeyAction::list, and `key` is in base64. The error is
// key_absent, and names the members.
[[nodiscard]] Result<void> check_rotation(serf::KeyAction action, const std::string& key,
                                          const serf::KeyReport& listing, const View& view);

}  // namespace gossipod::app::agent
