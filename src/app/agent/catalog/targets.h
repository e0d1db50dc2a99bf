// Encodes members and services as Prometheus targets for http_sd and file_sd.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "app/agent/catalog/directory.h"

namespace gossipod::app::agent {

struct MemberFilter {
  std::vector<MemberState> states{};                        // any of these; empty matches all
  std::vector<std::string> names{};                         // any of these; empty matches all
  std::vector<std::pair<std::string, std::string>> tags{};  // all of these

  [[nodiscard]] bool matches(const MemberRecord& member) const;
};

struct Targets {
  std::string json;
  std::size_t left_out = 0;  // members or instances without a usable port

  [[nodiscard]] bool empty() const { return json.starts_with("[]"); }
};

// Dead members are included by default, so that alerts on `up == 0` fire. `port` applies to members
// without a metrics_port tag and may be 0.
[[nodiscard]] Targets targets(const Directory& directory, RoleTags role, const MemberFilter& filter,
                              std::uint16_t port);
// One target per instance of the services `names` that has all `service_tags`, whatever its health.
// No name or "*" matches all. `port` applies to instances without a port and may be 0.
[[nodiscard]] Targets service_targets(const Directory& directory, RoleTags role,
                                      const MemberFilter& filter,
                                      const std::vector<std::string>& names,
                                      const std::vector<std::string>& service_tags,
                                      std::uint16_t port);

}  // namespace gossipod::app::agent
