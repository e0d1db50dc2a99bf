#include "app/text/text.h"

#include <gossipod/bytes.h>
#include <iconv.h>

#include <algorithm>
#include <array>
#include <format>
#include <tuple>

#include "base/utf8.h"

namespace gossipod::app {
namespace {

// Ignores half a character at the end, which `echo >>FILE` leaves.
Result<std::string> from_utf16(std::string bytes, const char* encoding) {
  const iconv_t converter = iconv_open("UTF-8", encoding);
  if (reinterpret_cast<std::intptr_t>(converter) == -1)
    return Error{Errc::unsupported, "", "this system cannot convert UTF-16; save it as UTF-8"};
  const auto convert = [&]() -> Result<std::string> {
    std::string text(2 * bytes.size(), '\0');
    char* input = bytes.data();
    char* output = text.data();
    std::size_t unread = bytes.size();
    std::size_t room = text.size();
    iconv(converter, &input, &unread, &output, &room);
    if (unread > 1) return Error{Errc::invalid_config, "", "invalid UTF-16; save it as UTF-8"};
    return text.erase(text.size() - room);
  };
  auto text = convert();
  std::ranges::fill(bytes, '\0');
  std::ignore = convert();  // overwrites the converter's own buffer, which may hold a key
  iconv_close(converter);
  return text;
}

}  // namespace

bool is_utf8(std::string_view bytes) { return valid_utf8(bytes) == bytes; }

std::string escaped(std::string_view bytes) {
  std::string text;
  for (std::size_t at = 0; at < bytes.size();) {
    const Character c = character_at(bytes, at);
    const bool control = c.value < 0x20 || (c.value >= 0x7F && c.value < 0xA0) ||
                         (c.value >= 0x2028 && c.value <= 0x202E) ||
                         (c.value >= 0x2066 && c.value <= 0x2069);
    const std::size_t length = c.length == 0 ? 1 : c.length;
    if (c.length == 0 || control) {
      for (std::size_t i = 0; i < length; ++i) {
        text += std::format("\\x{:02x}", static_cast<std::uint8_t>(bytes[at + i]));
      }
    } else {
      text += bytes.substr(at, length);
    }
    at += length;
  }
  return text;
}

std::size_t width_of(std::string_view text) {
  return static_cast<std::size_t>(
      std::ranges::count_if(text, [](char c) { return (c & 0xc0) != 0x80; }));
}

Result<std::string> plain_text(std::string_view bytes) {
  const Encoding encoding = take_byte_order_mark(bytes);
  if (encoding != Encoding::utf8) {
    const auto utf8 = from_utf16(std::string{bytes},
                                 encoding == Encoding::utf16_big_endian ? "UTF-16BE" : "UTF-16LE");
    return utf8 ? plain_text(*utf8) : utf8;
  }
  std::string text;
  char before = 0;
  for (const char letter : bytes) {
    if (letter != '\n' || before != '\r') text += letter == '\r' ? '\n' : letter;
    before = letter;
  }
  return text;
}

std::string to_hex(std::string_view bytes) {
  std::string hex;
  for (const std::uint8_t byte : as_bytes(bytes)) hex += std::format("{:02x}", byte);
  return hex;
}

std::optional<std::string> percent_decoded(std::string_view text) {
  std::string decoded;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '%') {
      decoded += text[at];
      continue;
    }
    const auto byte = parse_number(text.substr(at + 1, 2), 16);
    at += 2;
    if (!byte || at >= text.size()) return std::nullopt;
    decoded += static_cast<char>(*byte);
  }
  return decoded;
}

std::string digest(std::string_view bytes) {
  std::uint64_t hash = 0xcbf29ce484222325U;
  for (const std::uint8_t byte : as_bytes(bytes)) hash = (hash ^ byte) * 0x100000001b3U;
  return std::format("{:016x}", hash);
}

bool is_same_token(std::string_view given, std::string_view expected) {
  if (expected.empty()) return given.empty();
  volatile std::size_t difference = given.size() ^ expected.size();
  for (std::size_t i = 0; i < given.size(); ++i) {
    difference = difference | static_cast<unsigned char>(given[i] ^ expected[i % expected.size()]);
  }
  return difference == 0;
}

std::string local_time(const char* format, std::time_t time) {
  std::tm parts{};
  localtime_r(&time, &parts);
  std::array<char, 64> text{};
  return {text.data(), std::strftime(text.data(), text.size(), format, &parts)};
}

std::string upper_case(std::string_view text) {
  std::string upper{text};
  for (char& letter : upper) {
    if (letter >= 'a' && letter <= 'z') letter = static_cast<char>(letter - 'a' + 'A');
  }
  return upper;
}

}  // namespace gossipod::app
