// Finds and parses the files that -config-file and -config-dir name.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "app/agent/config/json_file.h"
#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

struct ConfigSource {
  std::string path;
  Result<JsonValue> json;
  bool in_folder = false;
};

// Reads each file once, and the *.json files of a folder in name order. In folders it skips the
// agent's state files, which `given` (the flags and variables) or another file may name.
[[nodiscard]] std::vector<ConfigSource> read_config_sources(std::span<const std::string> paths,
                                                            const Settings& given,
                                                            std::vector<std::string>& warnings);

}  // namespace gossipod::app::agent
