// EventScript: a shell command for some events, and what it is given for one of them.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "app/agent/scripts/event_filter.h"

namespace gossipod::app::agent {

struct EventScript {
  EventFilter filter;
  std::string command;
};

// Each is "command" or "filters=command", and gives a script for each filter.
[[nodiscard]] std::vector<EventScript> parse_event_scripts(std::span<const std::string> handlers);

// Ours, and the SERF_ variables: each "NAME=value".
[[nodiscard]] std::vector<std::string> script_environment(const serf::Event& event,
                                                          const serf::Member& self);
[[nodiscard]] std::string script_input(const serf::Event& event);

}  // namespace gossipod::app::agent
