#include "bounds.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <cmath>

namespace gossipod::sim::schedules {

Bounds::Bounds(const Schedule& schedule) {
  const auto config = ConfigBuilder{}
                          .with_name("m")
                          .with_bind("10.0.0.1:7946")
                          .with_network_type(schedule.profile)
                          .build();
  GOSSIPOD_ASSERT(config.has_value());
  interval = config->probing_interval;
  ack_timeout = config->ack_timeout;
  const double scale = std::max(1.0, std::log10(static_cast<double>(schedule.size())));
  suspicion_min =
      config->suspicion_multiplier * static_cast<Duration::rep>(scale * 1000) * interval / 1000;
  suspicion_max = config->suspicion_max_multiplier * suspicion_min;
  probing_max =
      5 * static_cast<Duration::rep>(schedule.size()) * config->health_max_multiplier * interval;
  isolation = 5 * interval;
  tolerated = std::min(config->witness_timeout, suspicion_min);
  tolerated_outage = tolerated * 4 / 5;
  for (const Fault& fault : schedule.faults) {
    if (fault.family == Family::pause) pause = fault.span;
    if (fault.family == Family::slow_members) slowness = fault.span;
    if (fault.family == Family::latency) round_trip = fault.span;
  }
  round_trip += slowness;
  if (const Fault* stalls = schedule.find(Family::stalls)) {
    stall = stalls->span;
    stall_period = stalls->period;
  }
}

Duration Bounds::detection(bool flapped) const {
  return with_stalls(probing_max + (flapped ? 6 : 1) * suspicion_max);
}

Duration Bounds::with_stalls(Duration span) const {
  span += pause;
  if (stall == Duration::zero()) return span;
  return span + (span / (stall_period - stall) + 1) * stall;
}

}  // namespace gossipod::sim::schedules
