// EventFilter: selects the events that a script or an RPC client receives.
#pragma once

#include <gossipod/serf/types.h>

#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app::agent {

inline constexpr std::string_view service_event = "service";

struct EventFilter {
  std::string event = "*";  // "member-join", "user", "query", "service"
  std::string name{};       // of a user event, query or service; empty matches any name

  [[nodiscard]] bool valid() const;
  [[nodiscard]] bool matches(const serf::Event& candidate) const;
  // "*" does not match, because handlers and clients written for Serf do not know this event.
  [[nodiscard]] bool matches_service(std::string_view service) const;
  friend bool operator==(const EventFilter&, const EventFilter&) = default;
};

// Parses "member-join,user:deploy". An empty list means "*". The caller checks valid().
[[nodiscard]] std::vector<EventFilter> parse_event_filters(std::string_view list);

}  // namespace gossipod::app::agent
