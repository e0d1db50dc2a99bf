// The reasons why an agent has no map to return, as reported over both HTTP and RPC.
#pragma once

#include <string>
#include <string_view>

#include "base/text.h"

namespace gossipod::app::agent {

struct StateProblem {
  static constexpr std::string_view state_off = "state_off";
  static constexpr std::string_view unknown_member = "unknown_member";
  static constexpr std::string_view no_state = "no_state";

  [[nodiscard]] static StateProblem off() {
    return {state_off, "replicated state is off; start the agent with -state"};
  }
  [[nodiscard]] static StateProblem missing(std::string_view member, bool is_known) {
    if (!is_known) return {unknown_member, "unknown member " + gossipod::quote(member)};
    return {no_state, gossipod::quote(member) +
                          " has no state here: it has failed or left, runs without state, or its "
                          "map has not been received or does not fit into -state-bytes"};
  }

  std::string_view code;
  std::string detail;
};

}  // namespace gossipod::app::agent
