// Text for all commands: bytes of strangers made fit to show, and files as people save them.
#pragma once

#include <ctime>
#include <string>
#include <string_view>

namespace gossipod::app {

[[nodiscard]] bool is_utf8(std::string_view bytes);

// For a terminal: control and direction characters, and all that is not UTF-8, become \xNN, so that
// nobody's name or metadata can move the cursor or forge a line.
[[nodiscard]] std::string escaped(std::string_view bytes);

// A file without its byte-order mark, each line ended by \n. Of UTF-16, as Windows saves "Unicode",
// what is not ASCII becomes JSON's escapes.
[[nodiscard]] std::string plain_text(std::string_view bytes);

[[nodiscard]] std::string to_hex(std::string_view bytes);

inline constexpr std::size_t shown_message_bytes = 4096;  // to people; of a longer one its size
// 64 bit FNV-1a in hex: names a message that is too long to show.
[[nodiscard]] std::string digest(std::string_view bytes);

// Takes a time that depends only on the length of `given`.
[[nodiscard]] bool is_same_token(std::string_view given, std::string_view expected);

// As strftime(3) writes it.
[[nodiscard]] std::string local_time(const char* format, std::time_t time = std::time(nullptr));

// Of ASCII only.
[[nodiscard]] std::string upper_case(std::string_view text);

}  // namespace gossipod::app
