// What agents and the members of `gossipod run` know about each other.
//
// A member that is tied to an agent names it in a tag, and follows that agent's tags: the services
// tag for a drain of the host, and the drains tag for the others. It then changes its own services
// tag, so that no other member needs to know about ties.
//
//   gossipod_drain=web;api:9000;cron:0@MEMBER;@MEMBER    (MEMBER is a hash of the name)
#pragma once

#include <gossipod/serf/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/services/service_tag.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {

inline constexpr std::string_view agent_tag = "gossipod_agent";
inline constexpr std::string_view drains_tag = "gossipod_drain";

// The name under which `member` announces that its service has failed. Its own would mean a leave.
[[nodiscard]] constexpr std::string_view failure_reporter(std::string_view member) {
  return member == "gossipod run" ? "gossipod" : "gossipod run";
}

// Empty if the member with this metadata is not tied.
[[nodiscard]] inline std::string tied_agent(std::string_view metadata) {
  if (metadata.find(agent_tag) == std::string_view::npos) return {};
  return serf::tags_of(metadata)[std::string{agent_tag}];
}

// An empty argument selects all.
[[nodiscard]] inline std::string drain_entry(std::string service, std::optional<std::uint16_t> port,
                                             std::string_view member) {
  if (port) service += ':' + std::to_string(*port);
  if (!member.empty()) service += '@' + digest(member);
  return service;
}

// `drains` is the value of the drains tag.
[[nodiscard]] inline bool is_drained(std::string_view drains, std::string_view member,
                                     const Service& service) {
  while (!drains.empty()) {
    const std::string_view entry = take_until(drains, ';');
    if (entry == service.name || entry == drain_entry(service.name, {}, member) ||
        entry == drain_entry(service.name, service.port, {}) ||
        entry == drain_entry(service.name, service.port, member) ||
        entry == drain_entry({}, {}, member))
      return true;
  }
  return false;
}

}  // namespace gossipod::app
