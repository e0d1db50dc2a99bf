// UserEvents: delivers each user event to the application once. Every push-pull carries the most
// recent events, so a member that missed the gossip receives them later.
#pragma once

#include <string_view>

#include "serf/context.h"
#include "serf/history.h"
#include "serf/lamport_clock.h"
#include "serf/messages.h"

namespace gossipod::serf {

class UserEvents {
 public:
  UserEvents(Context& context, LamportTime remembered);

  Result<void> send(std::string_view name, std::string_view payload, bool coalesce);
  // Returns true if the event is new.
  bool take(const UserEvent& event);

  void write(State& state) const;
  void merge(const State& state, bool skip_old);
  [[nodiscard]] LamportTime time() const { return clock_.time(); }

 private:
  History::Seen deliver(const UserEvent& event);
  void skip_to(LamportTime ltime);

  Context& context_;
  LamportClock clock_;
  History history_;
};

}  // namespace gossipod::serf
