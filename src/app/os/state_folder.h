// The default place of the files that a member keeps across restarts.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace gossipod::app {

// The state folder of the systemd unit or of the user, or an empty string if there is neither.
[[nodiscard]] std::string state_folder();

// KIND-NAME-PORT.json in that folder, or an empty string. The configured gossip port distinguishes
// members that have the same name.
[[nodiscard]] std::string state_folder_file(std::string_view kind, const std::string& name,
                                            std::uint16_t port,
                                            std::string_view extension = ".json");

// Whether the file's folder is writable, or could be created.
[[nodiscard]] bool can_create(const std::string& path);
// Creates the file's folder. A write to the file reports any failure.
void create_folder_of(const std::string& path);

}  // namespace gossipod::app
