// Bytes of strangers made fit to show, for all commands.
#pragma once

#include <string>
#include <string_view>

namespace gossipod::agent {

[[nodiscard]] bool is_utf8(std::string_view bytes);

// For a terminal: control characters, and all that is not UTF-8, become \xNN, so that nobody's
// name or metadata can move the cursor or forge a line.
[[nodiscard]] std::string escaped(std::string_view bytes);

// Of ASCII only.
[[nodiscard]] std::string upper_case(std::string_view text);

}  // namespace gossipod::agent
