// The options that make `gossipod run` a member of an agent fleet.
#pragma once

#include <gossipod/error.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/options/cli_fwd.h"
#include "app/run/fleet_tags.h"

namespace gossipod::app {

struct FleetOptions {
  FleetTags tags;
  std::string keyring_file;
  std::string agent;           // the agent that this member is tied to, if any
  std::string lasting_name{};  // of its stored keys; the member's name may contain a process ID
};

// The parsed arguments. Must outlive parsing by the App that they are declared in.
class FleetArguments {
 public:
  void declare(CLI::App& app);
  [[nodiscard]] bool enabled() const {
    return fleet_ || agent_ || !tags_.empty() || !services_.empty();
  }
  // Returns nullopt unless enabled(). Reads `metadata`, the value of --meta, as further tags.
  [[nodiscard]] Result<std::optional<FleetOptions>> options(std::string_view metadata,
                                                            bool has_check) const;

 private:
  bool fleet_ = false;
  std::vector<std::string> tags_;
  std::vector<std::string> services_;
  std::optional<std::string> keyring_file_, agent_;
};

}  // namespace gossipod::app
