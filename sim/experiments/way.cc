#include "way.h"

#include <utility>

namespace gossipod::sim::experiments {
namespace {

Way without(std::string rule, void (*off)(Config&)) {
  return {"without " + std::move(rule), [off](std::size_t, Config& config) { off(config); }};
}

}  // namespace

void be_memberlist(Config& config) {
  use_memberlist_detector(config);
  config.eager_gossip = false;
  config.last_calls = false;
}

Way memberlists() {
  return {"memberlist's way", [](std::size_t, Config& config) { be_memberlist(config); }};
}

Way ours() {
  return {"gossipod", [](std::size_t, Config&) {}};
}

Way half_and_half() {
  return {"half of each", [](std::size_t member, Config& config) {
            if (member % 2 == 1) be_memberlist(config);
          }};
}

std::vector<Way> each_rule_off() {
  return {
      without("`adaptive_ack_timeout`",
              [](Config& config) { config.adaptive_ack_timeout = false; }),
      without("`early_verdict`", [](Config& config) { config.early_verdict = false; }),
      without("`private_checks`", [](Config& config) { config.private_checks = false; }),
      without("`self_doubt`", [](Config& config) { config.self_doubt = false; }),
      without("`refusals`", [](Config& config) { config.refusals = false; }),
      without("`bonds`", [](Config& config) { config.bonds = 0; }),
      without("`witness_timeout`", [](Config& config) { config.witness_timeout = Duration{0}; }),
      without("`verification`", [](Config& config) { config.verification = false; }),
      without("`staggered_probes`", [](Config& config) { config.staggered_probes = false; }),
      without("`flap_damping`", [](Config& config) { config.flap_damping = false; }),
      without("`eager_gossip`", [](Config& config) { config.eager_gossip = false; }),
      without("`last_calls`", [](Config& config) { config.last_calls = false; }),
  };
}

Way with(Way way, std::function<void(Config&)> change) {
  way.configure = [before = std::move(way.configure), change = std::move(change)](
                      std::size_t member, Config& config) {
    before(member, config);
    change(config);
  };
  return way;
}

}  // namespace gossipod::sim::experiments
