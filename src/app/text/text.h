// Text helpers for all commands: escaping untrusted bytes, and normalising text files.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <ctime>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/text.h"

namespace gossipod::app {

[[nodiscard]] bool is_utf8(std::string_view bytes);

// For a terminal: control and direction characters and invalid UTF-8 become \xNN, so that a
// member's name or metadata cannot move the cursor or forge a line.
[[nodiscard]] std::string escaped(std::string_view bytes);

// The number of columns, if each UTF-8 character takes one.
[[nodiscard]] std::size_t width_of(std::string_view text);
// Returns UTF-8 without a byte-order mark, and with \n as the line ending. The input may also be
// UTF-16 with a mark.
[[nodiscard]] Result<std::string> plain_text(std::string_view bytes);

// The strings in `parts`, with `separator` between them.
[[nodiscard]] std::string join(const auto& parts, std::string_view separator = ", ") {
  std::string text;
  for (std::string_view before; const auto& part : parts) {
    text.append(std::exchange(before, separator)).append(part);
  }
  return text;
}

[[nodiscard]] std::string to_hex(std::string_view bytes);
// Returns nullopt if a % is not followed by two hex digits.
[[nodiscard]] std::optional<std::string> percent_decoded(std::string_view text);

inline constexpr std::size_t shown_message_bytes = 4096;  // longer messages show only their size
// 64 bit FNV-1a in hex: identifies a message that is too long to show.
[[nodiscard]] std::string digest(std::string_view bytes);

// The run time depends only on the length of `given`.
[[nodiscard]] bool is_same_token(std::string_view given, std::string_view expected);

// Formats with strftime(3).
[[nodiscard]] std::string local_time(const char* format, std::time_t time = std::time(nullptr));

// Converts ASCII letters only.
[[nodiscard]] std::string upper_case(std::string_view text);

}  // namespace gossipod::app
