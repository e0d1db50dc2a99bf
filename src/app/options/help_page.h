// The layout of --help, the same for all subcommands. tools/command_files.py parses it.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace gossipod::app {

struct HelpRow {
  std::string group;
  std::string term;  // "--name TEXT"
  std::string text;
};

// Groups appear in the order of their first rows. The page ends with a newline.
[[nodiscard]] std::string help_page(std::string_view usage, std::string_view summary,
                                    std::span<const HelpRow> rows);

// "help (default: value)", or only `help` if `value` is empty.
[[nodiscard]] std::string with_default(std::string_view help, std::string_view value);

}  // namespace gossipod::app
