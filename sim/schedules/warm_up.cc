#include "warm_up.h"

#include <gossipod/assert.h>

#include "variant.h"

namespace gossipod::sim::schedules {

WorldOptions world_options(const Schedule& schedule, Rules rules) {
  const auto configure = [&schedule, rules](std::size_t member, Config& config) {
    if (schedule.encrypted) config.keys = {std::vector<std::uint8_t>(16, 7)};
    config.packet_transport = schedule.transport;
    if (rules == Rules::gossipod && has(schedule.checked(), member)) return;
    experiments::use_memberlist_rules(config);
    config.excuse_late_turns = false;
  };
  // Members with memberlist's rules need the framing only if there is no UDP.
  const auto lacks_framing = [&schedule, rules](std::size_t member) {
    return !schedule.uses_tcp() && (rules != Rules::gossipod || !has(schedule.checked(), member));
  };
  return {.members = schedule.size(),
          .configure = configure,
          .network = schedule.profile,
          .check_every = 64,
          .measures_silence = true,
          .lacks_framing = lacks_framing};
}

World& warm_up(World& world, const Truth& truth) {
  const Schedule& schedule = truth.schedule();
  if (const Fault* reuse = schedule.find(Family::address_reuse)) {
    world.reuse_address(schedule.members, list_of(reuse->subjects).front());
  }
  for (const Fault& fault : schedule.faults) {
    for (const std::size_t member : list_of(fault.proxied)) {
      world.put_behind_proxy(member, fault.proxy);
      if (fault.has_nat) world.put_behind_nat(member);
    }
  }
  for (std::size_t member = 0; member < schedule.members; ++member) {
    world.start(member);
    if (member > 0) world.join(member, 0);
    world.run_for(std::chrono::milliseconds{20});
  }
  const bool settled = world.until([&] { return world.settled(); }, std::chrono::minutes{30});
  GOSSIPOD_ASSERT(settled);
  world.run_for(3 * truth.bounds().interval);  // for the bonds
  return world;
}

}  // namespace gossipod::sim::schedules
