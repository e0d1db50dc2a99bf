// The options of `gossipod run`: those of `gossipod node`, the command, and how its health is
// checked.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

#include "app/node/node_options.h"
#include "app/run/http_check.h"

namespace gossipod::app {

struct RunOptions {
  NodeOptions node;
  std::vector<std::string> command;  // and its arguments
  // How its health is checked: one of these, or neither.
  std::string check;
  std::optional<HttpTarget> check_http;
  Duration check_interval{};
  Duration check_timeout{};
};

// What was typed. Must outlive the parsing by the App it is declared in.
class RunArguments {
 public:
  static constexpr auto name = "run";

  // Takes what follows the first "--", if this is `gossipod run`: it is not ours to understand.
  void take_command(int& argc, const char* const* argv);
  // What to say of a command line that cannot be parsed, maybe because the command is missing.
  [[nodiscard]] std::string explain(const CLI::ParseError& error, std::string what) const;

  void declare(CLI::App& app);
  // As NodeArguments::options.
  [[nodiscard]] Result<RunOptions> options() const;

 private:
  NodeArguments node_;
  std::vector<std::string> command_;
  std::optional<std::string> check_, check_http_;
  std::string check_interval_ = "10s", check_timeout_ = "5s";
};

}  // namespace gossipod::app
