// EventFilter: selects the events that a script or an RPC client receives.
#pragma once

#include <gossipod/serf/types.h>

#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app::agent {

struct EventFilter {
  std::string event = "*";  // "member-join", "user", "query"
  std::string name{};       // of a user event or query; empty matches any name

  [[nodiscard]] bool valid() const;
  [[nodiscard]] bool matches(const serf::Event& candidate) const;
  friend bool operator==(const EventFilter&, const EventFilter&) = default;
};

// Parses "member-join,user:deploy". An empty list means "*". The caller checks valid().
[[nodiscard]] std::vector<EventFilter> parse_event_filters(std::string_view list);

}  // namespace gossipod::app::agent
