#include "app/text/text.h"

#include <gossipod/bytes.h>

#include <algorithm>
#include <array>
#include <format>

#include "base/utf8.h"

namespace gossipod::app {
namespace {

std::string from_utf16(std::string_view bytes, bool big_endian) {
  std::string text;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
    const auto high = static_cast<std::uint8_t>(bytes[at + (big_endian ? 0 : 1)]);
    const auto low = static_cast<std::uint8_t>(bytes[at + (big_endian ? 1 : 0)]);
    if (high == 0 && low < 0x80) {
      text += static_cast<char>(low);
    } else {
      text += std::format("\\u{:02x}{:02x}", high, low);
    }
  }
  return text;
}

std::string without_mark(std::string_view bytes) {
  if (bytes.starts_with("\xEF\xBB\xBF")) return std::string{bytes.substr(3)};
  if (bytes.starts_with("\xFF\xFE")) return from_utf16(bytes.substr(2), false);
  if (bytes.starts_with("\xFE\xFF")) return from_utf16(bytes.substr(2), true);
  return std::string{bytes};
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

std::string plain_text(std::string_view bytes) {
  std::string text;
  char before = 0;
  for (const char letter : without_mark(bytes)) {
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
