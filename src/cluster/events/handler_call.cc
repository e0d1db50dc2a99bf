#include "cluster/events/handler_runner.h"

namespace gossipod::cluster {

void call_handler(EventHandler& handler, const Event& event) noexcept { handler.on_event(event); }
void call_handler(serf::Handler& handler, const serf::Event& event) noexcept {
  handler.on_event(event);
}
void call_handler(EventHandler& handler, Gossipod* node) noexcept { handler.on_start(*node); }
void call_handler(serf::Handler& handler, Serf* node) noexcept { handler.on_start(*node); }

}  // namespace gossipod::cluster
