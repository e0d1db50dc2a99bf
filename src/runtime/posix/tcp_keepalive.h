// Enables TCP keepalive on a socket, with the timing of runtime/keepalive.h.
#pragma once

namespace gossipod::runtime {

// Best effort: a system that lacks one of the timing options uses its own default for it.
void enable_keepalive(int descriptor);

}  // namespace gossipod::runtime
