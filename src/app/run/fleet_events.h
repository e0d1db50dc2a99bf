// FleetEvents: prints the membership events and user events of a fleet member.
#pragma once

#include <gossipod/serf.h>

#include <functional>
#include <utility>

#include "app/run/run_member.h"

namespace gossipod::app {

class FleetEvents final : public EventHandler, public serf::Handler {
 public:
  using Observer = std::function<void(const serf::Event&)>;  // may be empty

  FleetEvents(const RunContext& context, Observer observer)
      : context_{context}, observer_{std::move(observer)} {}
  void on_event(const Event& event) override;
  void on_event(const serf::Event& event) override;

 private:
  const RunContext context_;
  const Observer observer_;
};

}  // namespace gossipod::app
