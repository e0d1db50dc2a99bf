// CommandLine: the flags of `gossipod agent`, kept so that a reload can lay them over the files
// again.
#pragma once

#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

class CommandLine {
 public:
  // The words behind "agent".
  [[nodiscard]] static Result<CommandLine> parse(std::span<const std::string> words);

  // Empty unless it was asked for.
  [[nodiscard]] const std::string& help() const { return help_; }
  // Defaults, the files as they are now, the flags. Log level and event handlers are valid.
  [[nodiscard]] Result<Settings> settings() const;

 private:
  std::string help_;
  std::vector<std::string> config_paths_;
  std::vector<std::pair<const Setting*, Setting::Value>> given_;
  serf::Tags tags_;
  bool disable_compression_ = false;
};

}  // namespace gossipod::app::agent
