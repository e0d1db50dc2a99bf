// The commands that talk to a running agent, ours or Serf's: `gossipod members` and its kin.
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

// `words`: without the program's name. The exit code; none if they begin with no such command.
[[nodiscard]] std::optional<int> run(std::span<const std::string> words);

}  // namespace gossipod::app::client
