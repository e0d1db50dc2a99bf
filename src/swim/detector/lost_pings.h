// LostPings: pings members that were declared dead, and rejoins with those that answer.
//
// For Config::gossip_to_the_dead after its own verdict, a node pings the member in each probing
// interval. So a member that restarts without seeds, or whose network recovers, is back quickly.
// An isolated node pings all lost members in turn.
#pragma once

#include <gossipod/swim/types.h>

#include <chrono>
#include <cstddef>

#include "base/token_bucket.h"
#include "swim/common/context.h"
#include "swim/health/observations.h"
#include "swim/members/reconnect.h"
#include "swim/sync/push_pull.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

struct LostPingsParts {
  Context& context_;
  const Reconnect& reconnect_;
  PushPull& push_pull_;
  Probes& probes_;
  const Observations& observed_;
};

class LostPings final : private LostPingsParts, private ProbeOwner {
 public:
  explicit LostPings(const LostPingsParts& parts) : LostPingsParts{parts} {}

  // It needs no deadline, because the node runs at least once per probing interval.
  void on_deadline(TimePoint now);

 private:
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;

  TokenBucket rejoins_{3, std::chrono::seconds{5}};
  TimePoint next_at_{};
  std::size_t turn_ = 0;  // round-robin position among the lost members
};

}  // namespace gossipod::swim
