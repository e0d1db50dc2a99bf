// Variant: a configuration of all members of a cluster. Experiments compare variants.
#pragma once

#include <gossipod/config.h>

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace gossipod::sim::experiments {

struct Variant {
  std::string key;  // identifies its runs in the cache
  std::function<void(std::size_t member, Config&)> configure;
  std::string title{};                                      // empty: the key
  std::function<bool(std::size_t member)> lacks_framing{};  // as in WorldOptions

  [[nodiscard]] const std::string& label() const { return title.empty() ? key : title; }
};

// Disables every rule that memberlist does not have.
void use_memberlist_rules(Config& config);

[[nodiscard]] Variant memberlist_rules();
[[nodiscard]] Variant gossipod_defaults();
// Even-numbered members use gossipod's defaults, and the others use memberlist's rules.
[[nodiscard]] Variant mixed_rules();
// One variant per rule, with only that rule disabled.
[[nodiscard]] std::vector<Variant> ablations();

// Returns `variant` with `change` also applied to each member.
[[nodiscard]] Variant with(Variant variant, std::function<void(Config&)> change);

}  // namespace gossipod::sim::experiments
