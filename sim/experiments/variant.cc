#include "variant.h"

#include <utility>

namespace gossipod::sim::experiments {
namespace {

Variant without(std::string rule, void (*off)(Config&)) {
  return {"without " + std::move(rule), [off](std::size_t, Config& config) { off(config); }};
}

}  // namespace

void use_memberlist_rules(Config& config) {
  use_memberlist_detector(config);
  config.eager_gossip = false;
  config.last_calls = false;
}

Variant memberlist_rules() {
  return {"memberlist's way", [](std::size_t, Config& config) { use_memberlist_rules(config); },
          "memberlist", [](std::size_t) { return true; }};
}

Variant gossipod_defaults() {
  return {"gossipod", [](std::size_t, Config&) {}};
}

Variant mixed_rules() {
  const auto is_memberlist = [](std::size_t member) { return member % 2 == 1; };
  const auto configure = [is_memberlist](std::size_t member, Config& config) {
    if (is_memberlist(member)) use_memberlist_rules(config);
  };
  return {.key = "half of each", .configure = configure, .lacks_framing = is_memberlist};
}

std::vector<Variant> ablations() {
  return {
      without("`adaptive_ack_timeout`",
              [](Config& config) { config.adaptive_ack_timeout = false; }),
      without("`early_verdict`", [](Config& config) { config.early_verdict = false; }),
      without("`confirmation_probes`", [](Config& config) { config.private_checks = false; }),
      without("`isolation_detection`", [](Config& config) { config.self_doubt = false; }),
      without("`refusals`", [](Config& config) { config.refusals = false; }),
      without("`watch_connections`", [](Config& config) { config.bonds = 0; }),
      without("`witness_timeout`", [](Config& config) { config.witness_timeout = Duration{0}; }),
      without("`verification`", [](Config& config) { config.verification = false; }),
      without("`staggered_probes`", [](Config& config) { config.staggered_probes = false; }),
      without("`flap_damping`", [](Config& config) { config.flap_damping = false; }),
      without("`eager_gossip`", [](Config& config) { config.eager_gossip = false; }),
      without("`final_probes`", [](Config& config) { config.last_calls = false; }),
  };
}

Variant with(Variant variant, std::function<void(Config&)> change) {
  variant.configure = [before = std::move(variant.configure), change = std::move(change)](
                          std::size_t member, Config& config) {
    before(member, config);
    change(config);
  };
  return variant;
}

}  // namespace gossipod::sim::experiments
