// Keys as people write them: hex or base64. Nothing here, and no error text, ever shows one.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/error.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod {

[[nodiscard]] constexpr bool is_key_size(std::size_t bytes) {
  return bytes == 16 || bytes == 24 || bytes == 32;  // AES-128, AES-192, AES-256
}

// The standard alphabet, padded to fours, as `serf keygen` prints it.
[[nodiscard]] std::string to_base64(Bytes bytes);
[[nodiscard]] std::optional<std::vector<std::uint8_t>> from_base64(std::string_view text);

// Serf's settings and files take base64 only: some of its keys would pass for hex.
enum class KeySyntax : std::uint8_t { hex_or_base64, base64 };

// Blanks and line ends around it do not count: it may come from a file.
// invalid_config, field "key": not in that syntax, or not of such a size.
[[nodiscard]] Result<std::vector<std::uint8_t>> key_from_text(
    std::string_view text, KeySyntax syntax = KeySyntax::hex_or_base64);

// The contents of a keyring file in Serf's format. The caller wipes them.
[[nodiscard]] std::string keyring_file_text(std::span<const std::vector<std::uint8_t>> keys);
// Reads that format, a JSON list of keys, in UTF-8 or UTF-16. The error is invalid_config.
[[nodiscard]] Result<std::vector<std::vector<std::uint8_t>>> keys_of_keyring_file(
    std::string_view bytes);

}  // namespace gossipod
