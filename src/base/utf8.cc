#include "base/utf8.h"

#include <array>

namespace gossipod {

Character character_at(std::string_view bytes, std::size_t at) {
  const auto lead = static_cast<std::uint8_t>(bytes[at]);
  if (lead < 0x80) return {1, lead};
  const std::size_t length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
  if (lead < 0xC2 || lead > 0xF4 || at + length > bytes.size()) return {};
  std::uint32_t value = lead & (0xFFu >> (length + 1));
  for (std::size_t i = 1; i < length; ++i) {
    const auto next = static_cast<std::uint8_t>(bytes[at + i]);
    if ((next & 0xC0) != 0x80) return {};
    value = (value << 6) | (next & 0x3Fu);
  }
  constexpr std::array<std::uint32_t, 5> least{0, 0, 0x80, 0x800, 0x10000};
  const bool surrogate = value >= 0xD800 && value <= 0xDFFF;
  if (value < least[length] || surrogate || value > 0x10FFFF) return {};
  return {length, value};
}

std::string valid_utf8(std::string_view bytes) {
  std::string text;
  for (std::size_t at = 0; at < bytes.size();) {
    const std::size_t length = character_at(bytes, at).length;
    text += length == 0 ? "\xEF\xBF\xBD" : bytes.substr(at, length);
    at += length == 0 ? 1 : length;
  }
  return text;
}

Encoding take_byte_order_mark(std::string_view& bytes) {
  const auto take = [&](std::string_view mark) {
    const std::size_t size = bytes.size();
    while (bytes.starts_with(mark)) bytes.remove_prefix(mark.size());  // tools may add another
    return bytes.size() < size;
  };
  if (take("\xFF\xFE")) return Encoding::utf16_little_endian;
  if (take("\xFE\xFF")) return Encoding::utf16_big_endian;
  take(utf8_mark);
  return Encoding::utf8;
}

}  // namespace gossipod
