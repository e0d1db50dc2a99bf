// Strangers: joins through a node that pings this one by name, but is not in the member list.
//
// Such a node knew the previous process of this name, and has not noticed the restart. Only a node
// that has just started or is alone reacts, and only if gossip does not introduce the sender soon.
// Behind NAT, the source of a ping accepts no connections. If the ping has no address, this node
// therefore also sends an indirect ping about itself, which the sender relays with its address.
//
// Threads: not thread-safe. Bounded: one sender at a time, and a few joins per minute.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <chrono>
#include <string>

#include "base/token_bucket.h"
#include "swim/gossip/transmitter.h"
#include "swim/members/node_view.h"
#include "swim/sync/push_pull.h"

namespace gossipod::swim {

struct StrangersParts : NodeView {
  PushPull& push_pull_;
  Transmitter& transmitter_;
  const JoinPhase& phase_;
};

class Strangers : private StrangersParts {
 public:
  explicit Strangers(const StrangersParts& parts) : StrangersParts{parts} {}

  // `sender` is the address to which the ping is answered.
  void on_ping(TimePoint now, const Endpoint& sender, const wire::Ping& ping);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return join_at_; }

 private:
  TokenBucket joins_{4, std::chrono::seconds{10}};
  Endpoint endpoint_;
  std::string name_;
  bool has_address_ = false;  // endpoint_ is from the ping, not from its datagram
  TimePoint join_at_ = never;
};

}  // namespace gossipod::swim
