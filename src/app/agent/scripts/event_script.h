// EventScript: an event handler's filter and shell command, and the input it receives.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "app/agent/scripts/event_filter.h"
#include "app/services/service_change.h"

namespace gossipod::app::agent {

struct EventScript {
  EventFilter filter;
  std::string command;
};

// Parses handlers of the form "command" or "filters=command" into one script per filter.
[[nodiscard]] std::vector<EventScript> parse_event_scripts(std::span<const std::string> handlers);

// The agent's environment plus the SERF_ variables, as "NAME=value".
[[nodiscard]] std::vector<std::string> script_environment(const serf::Event& event,
                                                          const serf::Member& self);
[[nodiscard]] std::string script_input(const serf::Event& event);

// The same for changes of services. SERF_SERVICE_TAGS_N has the tags for line N of the input.
[[nodiscard]] std::vector<std::string> service_script_environment(
    std::span<const ServiceChange> changes, const serf::Member& self);
[[nodiscard]] std::string service_script_input(std::span<const ServiceChange> changes);

}  // namespace gossipod::app::agent
