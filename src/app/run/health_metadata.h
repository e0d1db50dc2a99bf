// The health of a service in the metadata of a plain member.
//
// A failing service has the tag health=failing after the user's metadata; a healthy one has no tag.
#pragma once

#include <gossipod/limits.h>

#include <cstddef>
#include <string>
#include <string_view>

namespace gossipod::app {

inline constexpr std::string_view failing_tag = "health=failing";
// The maximum size of user metadata that leaves room for the tag.
inline constexpr std::size_t metadata_room = limits::metadata_bytes_max - failing_tag.size() - 1;

// Appends the tag after a comma if the metadata contains one, otherwise after a space.
[[nodiscard]] inline std::string failing_metadata(std::string metadata) {
  if (!metadata.empty()) metadata += metadata.contains(',') ? ',' : ' ';
  return metadata.append(failing_tag);
}

}  // namespace gossipod::app
