// How the agent's own services and drains appear in the log and in JSON.
#pragma once

#include <format>
#include <string>
#include <string_view>

#include "app/agent/services/maintenance.h"
#include "app/text/event_json.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent {

[[nodiscard]] inline std::string service_title(const ServiceDefinition& service) {
  return service.port == 0 ? service.name : std::format("{}:{}", service.name, service.port);
}

[[nodiscard]] inline std::string for_log(std::string_view text) {
  constexpr std::size_t bytes_max = 200;
  return escaped(trimmed(text).substr(0, bytes_max));
}

[[nodiscard]] inline Json drain_json(const Drain* drain) {
  return drain == nullptr ? Json{} : Json{{"reason", drain->reason}, {"since", drain->since}};
}

}  // namespace gossipod::app::agent
