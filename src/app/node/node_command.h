// `gossipod node`: one member of a cluster, until it is told to quit.
//
// Threads: commands on the caller's, events on the library's dispatcher, signals on a watch's. They
// meet in Output, which writes whole lines.
#pragma once

#include <gossipod/gossipod.h>

#include "app/node/node_options.h"
#include "app/os/output.h"

namespace gossipod::app {

// The exit code of the process. Handler and observer are the command's own; other parts may be
// brought along.
[[nodiscard]] int run_node(NodeOptions& options, Output& output, Parts brought = {});

}  // namespace gossipod::app
