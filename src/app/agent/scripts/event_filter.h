// EventFilter: which events a script or a client wants.
#pragma once

#include <gossipod/serf/types.h>

#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app::agent {

struct EventFilter {
  std::string event = "*";  // "member-join", "user", "query"
  std::string name{};       // of a user event or a query; empty: any

  [[nodiscard]] bool valid() const;
  [[nodiscard]] bool matches(const serf::Event& candidate) const;
  friend bool operator==(const EventFilter&, const EventFilter&) = default;
};

// "member-join,user:deploy"; nothing is "*". Ask each whether it is valid().
[[nodiscard]] std::vector<EventFilter> parse_event_filters(std::string_view list);

}  // namespace gossipod::app::agent
