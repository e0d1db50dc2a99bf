// Formats a CLI11 command as a help_page(). CLI11's own layout differs between its versions, and
// the man page and the completions are generated from this text.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace gossipod::app {

// For CLI::App::formatter_fn. `command` is the path to `app`, such as "gossipod node".
[[nodiscard]] std::string help_text(const CLI::App* app, const std::string& command,
                                    CLI::AppFormatMode);

}  // namespace gossipod::app
