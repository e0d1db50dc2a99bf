// The default place of the files that a member keeps across restarts.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace gossipod::app {

// KIND-NAME-PORT.json in the state folder of the systemd unit or of the user, or an empty string if
// there is neither. The configured gossip port distinguishes members that have the same name.
[[nodiscard]] std::string state_folder_file(std::string_view kind, const std::string& name,
                                            std::uint16_t port);

}  // namespace gossipod::app
