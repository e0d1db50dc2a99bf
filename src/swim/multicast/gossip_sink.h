// GossipSink: the gossip queue that takes a layer's multicast message if a member needs a copy.
#pragma once

#include <gossipod/swim/types.h>

namespace gossipod::swim {

class GossipSink {
 public:
  // Runs inside the node, and must not change it. `tag` is from the message's MulticastOptions.
  virtual void add_copy(TimePoint now, const GossipCopy& copy, std::uint64_t tag) = 0;

 protected:
  ~GossipSink() = default;
};

}  // namespace gossipod::swim
