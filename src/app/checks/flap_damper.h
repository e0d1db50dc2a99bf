// FlapDamper: limits how often a flapping service is advertised as passing again.
//
// It delays recoveries only; advertise a failure at once. The first three failures cost nothing.
// The next one holds the service back for 1 s, and each further one doubles that, up to 30 s. Each
// minute without a failure or a hold cancels one failure.
#pragma once

#include <gossipod/time.h>

namespace gossipod::app {

class FlapDamper {
 public:
  // Call when a service that was advertised as passing stops passing.
  void on_failure(TimePoint now);
  // The service must not be advertised as passing before this time.
  [[nodiscard]] TimePoint hold_until() const { return hold_until_; }

 private:
  int failures_ = 0;
  TimePoint hold_until_{};
};

}  // namespace gossipod::app
