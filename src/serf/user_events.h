// UserEvents: delivers each user event to the application once. Every push-pull carries the most
// recent events, so a member that depends on gossip and missed it receives them later.
#pragma once

#include <string_view>

#include "serf/context.h"
#include "serf/gossip_fallback.h"
#include "serf/history.h"
#include "serf/lamport_clock.h"
#include "serf/messages.h"

namespace gossipod::serf {

class UserEvents {
 public:
  UserEvents(Context& context, const GossipFallback& fallback, LamportTime remembered);

  Result<void> send(std::string_view name, std::string_view payload, bool coalesce);
  // Returns true if the event should be gossiped further.
  bool take(const UserEvent& event, Path path);

  void write(State& state) const;
  // `joined` is true if the state is the reply to a join that the application requested.
  void merge(const State& state, bool joined, bool skip_old);
  [[nodiscard]] LamportTime time() const { return clock_.time(); }

 private:
  History::Verdict deliver(const UserEvent& event, Path path);
  void skip_to(LamportTime ltime);

  Context& context_;
  const GossipFallback& fallback_;
  LamportClock clock_;
  History history_;
};

}  // namespace gossipod::serf
