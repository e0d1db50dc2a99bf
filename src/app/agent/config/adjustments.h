// Fills in defaults, and turns values that only Serf can use into ones that the library accepts.
#pragma once

#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// Call it after all sources are merged. Adds a note for each change that the user could notice.
void adjust_settings(Settings& settings);

}  // namespace gossipod::app::agent
