// Reads the keys "services" and "service" of a config file.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/agent/config/json_file.h"
#include "app/agent/config/service_definition.h"

namespace gossipod::app::agent {

// Appends one service, or a list of them. Errors name the file, the line and the remedy.
Result<void> merge_services(std::vector<ServiceDefinition>& services, const JsonValue& given,
                            const std::string& path);

// The key of a check's target in config files: "http", "tcp" or "command".
[[nodiscard]] std::string_view kind_name(CheckDefinition::Kind kind);

}  // namespace gossipod::app::agent
