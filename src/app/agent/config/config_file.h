// Serf's config files and folders, merged into settings.
#pragma once

#include <string>

#include "app/agent/config/json_file.h"
#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// A file, or the *.json of a folder by name. After an error the settings are of no use.
Result<void> merge_config_path(Settings& settings, const std::string& path);
Result<void> merge_config(Settings& settings, const JsonValue& file, const std::string& path);

}  // namespace gossipod::app::agent
