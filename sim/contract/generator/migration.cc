// A change of the transport by rolling restarts, as docs/transports.md describes it.
#include <array>

#include "plan.h"

namespace gossipod::sim::contract {
namespace {

using namespace std::chrono_literals;

struct Rollout {
  PacketTransport transport;
  bool accepts_both;
};
constexpr auto rollouts = std::to_array<Rollout>({{PacketTransport::udp, true},
                                                  {PacketTransport::tcp, true},
                                                  {PacketTransport::tcp, false},
                                                  {PacketTransport::tcp, true},
                                                  {PacketTransport::udp, true},
                                                  {PacketTransport::udp, false}});

}  // namespace

void add_migration(Plan& plan, Duration at) {
  for (const auto [transport, accepts_both] : rollouts) {
    for (Setup setup : plan.setups) {
      setup.transport = transport;
      setup.accepts_both = accepts_both;
      plan.traffic(at, 2s, plan.all(), 3);
      at += plan.between(0s, 1s);
      plan.end(at, setup.host, plan.pick({Ending::stop, Ending::kill}));
      at += plan.between(1ms, plan.percent(70) ? 300ms : 3s);
      plan.start(at, setup);
      plan.join(at + 1ms, setup.host, {.seeds = {plan.other_than(setup.host)}});
      at += plan.between(500ms, plan.percent(70) ? 2s : 8s);
    }
  }
}

}  // namespace gossipod::sim::contract
