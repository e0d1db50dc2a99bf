// FleetEvents: prints the membership events and user events of a fleet member.
#pragma once

#include <gossipod/serf.h>

#include "app/run/run_member.h"

namespace gossipod::app {

class FleetEvents final : public EventHandler, public serf::Handler {
 public:
  explicit FleetEvents(const RunContext& context) : context_{context} {}
  void on_event(const Event& event) override;
  void on_event(const serf::Event& event) override;

 private:
  const RunContext context_;
};

}  // namespace gossipod::app
