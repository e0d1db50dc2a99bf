// Splits typed input into words at whitespace. Quotes allow names that contain spaces.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.h"

namespace gossipod::app {

// Returns the first word and the rest, both trimmed. Quotes have no special meaning here.
[[nodiscard]] std::pair<std::string_view, std::string_view> split_word(std::string_view text);

// The same if the text begins with a word in quotes, "like this" or 'like this', else nullopt.
// Double quotes allow the escapes that names are printed with: \", \\ and \x1b.
[[nodiscard]] std::optional<std::pair<std::string, std::string_view>> split_quoted(
    std::string_view text);

// Splits at commas and whitespace. An item may begin with a quoted part:
// "blue 2"/10.0.0.1:7946
[[nodiscard]] std::vector<std::string> list_items(std::string_view text);

}  // namespace gossipod::app
