// Reads and writes a keyring file in Serf's format. Both functions block on disk I/O.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace gossipod::runtime {

// Replaces `keys` with those of the file, unless `path` is empty or the file is missing. An empty
// file counts as missing if there are keys, because a file must exist before it can be mounted.
// The error is invalid_config, with the field keyring_path.
[[nodiscard]] Result<void> read_keyring_file(const std::string& path,
                                             std::vector<std::vector<std::uint8_t>>& keys);

[[nodiscard]] Result<void> write_keyring_file(const std::string& path,
                                              std::span<const std::vector<std::uint8_t>> keys);

}  // namespace gossipod::runtime
