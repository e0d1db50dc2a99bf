// Text for all commands: bytes of strangers made fit to show, and files as people save them.
#pragma once

#include <string>
#include <string_view>

namespace gossipod::agent {

[[nodiscard]] bool is_utf8(std::string_view bytes);

// For a terminal: control characters, and all that is not UTF-8, become \xNN, so that nobody's
// name or metadata can move the cursor or forge a line.
[[nodiscard]] std::string escaped(std::string_view bytes);

// A file without its byte-order mark, each line ended by \n. Of UTF-16, as Windows saves "Unicode",
// what is not ASCII becomes JSON's escapes.
[[nodiscard]] std::string plain_text(std::string_view bytes);

// Now, as strftime(3) writes it.
[[nodiscard]] std::string local_time(const char* format);

// Of ASCII only.
[[nodiscard]] std::string upper_case(std::string_view text);

}  // namespace gossipod::agent
