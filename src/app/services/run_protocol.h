// What agents and the members of `gossipod run` know about each other.
//
// A member that is tied to an agent names it in a tag, and asks it for its drains: see
// drain_message.h.
#pragma once

#include <gossipod/serf/types.h>

#include <string>
#include <string_view>

namespace gossipod::app {

inline constexpr std::string_view agent_tag = "gossipod_agent";

// The name under which `member` announces that its service has failed. Its own would mean a leave.
[[nodiscard]] constexpr std::string_view failure_reporter(std::string_view member) {
  return member == "gossipod run" ? "gossipod" : "gossipod run";
}

// Empty if the member with this metadata is not tied.
[[nodiscard]] inline std::string tied_agent(std::string_view metadata) {
  if (!metadata.contains(agent_tag)) return {};
  return serf::tags_of(metadata)[std::string{agent_tag}];
}

}  // namespace gossipod::app
