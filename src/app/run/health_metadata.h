// The health of a service in the metadata of a plain member.
//
// A failing service has the tag health=failing after the user's metadata; a healthy one has no tag.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace gossipod::app {

// The maximum size of user metadata that leaves room for the tag.
[[nodiscard]] std::size_t metadata_room();

// Appends the tag after a comma if the metadata contains one, otherwise after a space.
[[nodiscard]] std::string failing_metadata(std::string_view metadata);

}  // namespace gossipod::app
