// Decodes UTF-8 from untrusted bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace gossipod {

struct Character {
  std::size_t length = 0;  // 0 if no valid character starts here
  std::uint32_t value = 0;
};
[[nodiscard]] Character character_at(std::string_view bytes, std::size_t at);

// Replaces each invalid byte with U+FFFD.
[[nodiscard]] std::string valid_utf8(std::string_view bytes);

inline constexpr std::string_view utf8_mark = "\xEF\xBB\xBF";
enum class Encoding : std::uint8_t { utf8, utf16_little_endian, utf16_big_endian };
// Removes the byte-order mark at the start of `bytes`. Text without one is UTF-8.
Encoding take_byte_order_mark(std::string_view& bytes);

}  // namespace gossipod
