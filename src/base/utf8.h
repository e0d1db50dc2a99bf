// UTF-8 in bytes that may be anything.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace gossipod {

struct Character {
  std::size_t length = 0;  // 0: no character starts there
  std::uint32_t value = 0;
};
[[nodiscard]] Character character_at(std::string_view bytes, std::size_t at);

// Each byte that is no part of a character becomes U+FFFD.
[[nodiscard]] std::string valid_utf8(std::string_view bytes);

}  // namespace gossipod
