// Serf's config files, merged into settings.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "app/agent/config/json_file.h"
#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

// Merges the valid keys, and reports all others (see problems.h).
Result<void> merge_config(Settings& settings, const JsonValue& file, const std::string& path);

[[nodiscard]] Result<Setting::Value> json_setting(const Setting& setting, const JsonValue& given,
                                                  const std::string& path);
// The setting whose key or flag is most similar to `key`, and the edit distance to it.
[[nodiscard]] std::pair<const Setting*, std::size_t> nearest_setting(std::string_view key);

}  // namespace gossipod::app::agent
