// The keyring file and the tags file, in Serf's formats.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/agent/config/json_file.h"

namespace gossipod::app::agent {

using Keyring = std::vector<std::vector<std::uint8_t>>;  // the primary first

[[nodiscard]] Result<Keyring> keyring_of(const JsonValue& list, const std::string& path);
// If the file is missing or empty, returns `first`, if any, and, unless `read_only`, stores them.
[[nodiscard]] Result<Keyring> open_keyring_file(const std::string& path, const Keyring& first,
                                                bool read_only = false);

// A missing file has no tags.
[[nodiscard]] Result<serf::Tags> read_tags_file(const std::string& path);
Result<void> write_tags_file(const std::string& path, const serf::Tags& tags);

// False for a missing or empty file.
[[nodiscard]] bool has_content(const std::string& path);
// Whether the file exists and can be neither overwritten nor replaced.
[[nodiscard]] bool is_read_only(const std::string& path);
// Formats an error in one of these files as Serf does.
[[nodiscard]] Error setup_error(const Error& error);

}  // namespace gossipod::app::agent
