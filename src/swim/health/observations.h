// Observations: what the failure detector has learned about this node, its network and its peers.
#pragma once

#include <algorithm>
#include "swim/common/context.h"
#include "swim/health/history.h"
#include "swim/health/isolation.h"
#include "swim/health/local_health.h"
#include "swim/health/loss_watch.h"

namespace gossipod::swim {

struct Observations {
  // Every change of the local health score goes through these, and is reported.
  void worsen_health(TimePoint now, std::uint32_t amount = 1) {
    const std::uint32_t before = health.score();
    health.on_trouble(amount);
    report_health(now, before);
  }
  void improve_health(TimePoint now) {
    const std::uint32_t before = health.score();
    health.on_probe_answered();
    report_health(now, before);
  }
  void report_health(TimePoint now, std::uint32_t before) {
    if (health.score() == before) return;
    context.reporter.tell(now, Fact::Level::debug, Fact::Id::health_changed,
                          {{"score", std::uint64_t{health.score()}}});
  }
  // The time by which the detector extends its timeouts for this member. If UDP fails, a final
  // probe needs two round trips, and has a lead of four ack timeouts.
  [[nodiscard]] Duration round_trip_to(std::string_view name) const {
    if (!context.config.adaptive_ack_timeout) return Duration{0};
    return std::max({round_trip, history.round_trip(name),
                     2 * history.lasting_round_trip(name) - 4 * context.config.ack_timeout});
  }
  [[nodiscard]] Duration patience(const Identity& who) const {
    return context.config.private_checks ? history.patience(who.name()) : Duration{0};
  }

  Context& context;
  LocalHealth health{context.config.health_max_multiplier};
  LossWatch losses{context.config.probing_interval};
  Isolation isolation{context.config.probing_interval};
  History history{};
  Duration round_trip{};  // of prompt acks, smoothed as in TCP; 0 if there is no sample yet
};

}  // namespace gossipod::swim
