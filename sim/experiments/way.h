// Way: how the members of a cluster are configured: the two that are compared, and variations.
#pragma once

#include <gossipod/config.h>

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace gossipod::sim::experiments {

struct Way {
  std::string name;
  std::function<void(std::size_t member, Config&)> configure;
};

// Switches off all rules that memberlist does not have.
void be_memberlist(Config& config);

// Our code with all rules off that memberlist does not have.
[[nodiscard]] Way memberlists();
[[nodiscard]] Way ours();
// Members with even numbers are ours, the others memberlist's.
[[nodiscard]] Way half_and_half();
// Ours without one rule, for each of them.
[[nodiscard]] std::vector<Way> each_rule_off();

// That way, and then that change to each member.
[[nodiscard]] Way with(Way way, std::function<void(Config&)> change);

}  // namespace gossipod::sim::experiments
