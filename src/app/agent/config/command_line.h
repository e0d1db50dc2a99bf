// The flags and environment variables of `gossipod agent`. They are kept so that a reload can apply
// them on top of the config files again.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "app/agent/config/environment.h"
#include "app/agent/config/problems.h"

namespace gossipod::app::agent {

class CommandLine {
 public:
  // `words` follow "agent". No other thread may run.
  [[nodiscard]] static Result<CommandLine> parse(std::span<const std::string> words);

  // Empty unless -help or -help-all was given.
  [[nodiscard]] const std::string& help() const { return help_; }
  [[nodiscard]] bool validate_only() const { return validate_only_; }
  // Reads the config files again, and applies the environment and then the flags.
  [[nodiscard]] Result<Settings> settings() const;
  // Adds to `problems`, and returns the remaining settings for further checks. Fails, with all
  // problems, only if a whole file is unreadable.
  [[nodiscard]] Result<Settings> settings(Problems& problems) const;
  // Replaces encrypt_key with a checksum.
  void forget_key();

 private:
  void apply_to(Settings& settings) const;

  std::string help_;
  std::vector<std::string> config_paths_;
  Environment environment_;
  GivenSettings given_;
  serf::Tags tags_;
  bool disable_compression_ = false;
  bool validate_only_ = false;
};

}  // namespace gossipod::app::agent
