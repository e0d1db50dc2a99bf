// The client commands, such as `gossipod members`. They work with gossipod and Serf agents.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app::client {

struct Summary {
  std::string_view name;
  std::string_view text;
};

// For `gossipod --help`.
[[nodiscard]] std::vector<Summary> summaries();

// `words` excludes the program name. Returns the exit code, or nullopt for an unknown command.
[[nodiscard]] std::optional<int> run(std::span<const std::string> words);

}  // namespace gossipod::app::client
