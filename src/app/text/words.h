// Words of what is typed: split at blanks, but not in quotes, so that names with blanks can be
// said.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace gossipod::app {

// Without the blanks and line ends around it.
[[nodiscard]] std::string_view trimmed(std::string_view text);

// The first word and the rest, both without blanks around them. Quotes are letters here.
[[nodiscard]] std::pair<std::string_view, std::string_view> split_word(std::string_view text);

// The same if the text begins with a word in quotes, "like this" or 'like this'; else nothing. In
// double quotes \" and \\ are the letters, and \x1b is a byte, as names are shown.
[[nodiscard]] std::optional<std::pair<std::string, std::string_view>> split_quoted(
    std::string_view text);

// What stands between commas, blanks and line ends. An item may begin with a part in quotes:
// "blue 2"/10.0.0.1:7946
[[nodiscard]] std::vector<std::string> list_items(std::string_view text);

}  // namespace gossipod::app
