// The keyring file and the tags file, in Serf's formats.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/config/json_file.h"

namespace gossipod::app::agent {

using Keyring = std::vector<std::vector<std::uint8_t>>;  // the primary first

// Base64 only: Serf has keys that would pass for hex. The error says what a key is.
[[nodiscard]] Result<std::vector<std::uint8_t>> decode_serf_key(std::string_view text);

[[nodiscard]] Result<Keyring> keyring_of(const JsonValue& list, const std::string& path);
// A file that is not there is made of `first`, if there are any.
[[nodiscard]] Result<Keyring> open_keyring_file(const std::string& path, const Keyring& first);

// A file that is not there has no tags.
[[nodiscard]] Result<serf::Tags> read_tags_file(const std::string& path);
Result<void> write_tags_file(const std::string& path, const serf::Tags& tags);

}  // namespace gossipod::app::agent
