// Suggestions for a flag or a key that is misspelled, or written as another subcommand has it.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace gossipod::app {

[[nodiscard]] std::size_t edit_distance(std::string_view a, std::string_view b);

// The one of `known` that `typed` probably means, or empty. All are without leading dashes.
[[nodiscard]] std::string similar_flag(std::string_view typed, std::span<const std::string> known);

}  // namespace gossipod::app
