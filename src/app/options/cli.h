// The definitions for cli_fwd.h, for code that declares or parses the command's options.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>

namespace gossipod::app {

// Binds a command-line option to a std::optional. Newer versions of CLI11 treat an empty value as
// an absent option, so `--name "$UNSET"` would silently select the default.
template <class T>
CLI::Option* add_optional(CLI::App& app, const std::string& name, std::optional<T>& target,
                          const std::string& description) {
  return app.add_option_function<T>(
      name, [&target](const T& value) { target = value; }, description);
}

}  // namespace gossipod::app
