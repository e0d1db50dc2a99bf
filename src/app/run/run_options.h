// The options of `gossipod run`: those of `gossipod node`, the command, and its health check.
#pragma once

#include <gossipod/error.h>
#include <gossipod/time.h>

#include <optional>
#include <string>
#include <vector>

#include "app/checks/check.h"
#include "app/node/node_options.h"
#include "app/options/cli_fwd.h"
#include "app/run/fleet_options.h"

namespace gossipod::app {

struct RunOptions {
  NodeOptions node;
  std::vector<std::string> command;  // and its arguments
  std::optional<CheckDefinition> check;
  std::optional<FleetOptions> fleet;
};

// The parsed arguments. Must outlive parsing by the App that they are declared in.
class RunArguments {
 public:
  static constexpr auto name = "run";

  // If `words` begin with "run", removes the first "--" and the command after it.
  void take_command(std::vector<std::string>& words);
  // Improves a parse error that may be caused by a missing command.
  [[nodiscard]] std::string explain(const CLI::ParseError& error, std::string what) const;

  void declare(CLI::App& app);
  // As NodeArguments::options.
  [[nodiscard]] Result<RunOptions> options() const;

 private:
  [[nodiscard]] Result<std::optional<CheckDefinition>> check() const;
  void apply_fleet_defaults(Config& config) const;

  NodeArguments node_;
  FleetArguments fleet_;
  std::vector<std::string> command_;
  std::optional<std::string> check_, check_http_, check_tcp_, check_failures_;
  std::string check_interval_ = "10s", check_timeout_ = "5s";
  std::string check_successes_ = "1";
  std::optional<std::string> check_tls_server_name_;
  bool check_tls_skip_verify_ = false;
};

}  // namespace gossipod::app
