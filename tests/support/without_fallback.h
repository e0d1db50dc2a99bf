// For tests about a member that only TCP pings and streams reach.
#pragma once

#include <gossipod/loop.h>

namespace gossipod::test {

// A custom link carries its own packets, so its node has no packet connections.
inline LinkFactory link_without_fallback() {
  return
      [](Loop& loop, const LinkOptions& options, Sink& sink) { return loop.attach(options, sink); };
}

}  // namespace gossipod::test
