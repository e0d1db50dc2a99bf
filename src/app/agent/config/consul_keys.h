// The keys that Consul's config files have and this agent lacks.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/agent/config/json_file.h"

namespace gossipod::app::agent {

enum class KeyScope : std::uint8_t { agent, service, check };

// Ignores case and underscores: Consul has both enable_tag_override and EnableTagOverride.
[[nodiscard]] bool is_same_key(std::string_view a, std::string_view b);

// Returns nullopt if the item's key is not one of these. Succeeds if its value asks for nothing,
// or for what the agent does anyway. The error never has the value.
[[nodiscard]] std::optional<Result<void>> check_consul_key(KeyScope scope, const JsonValue& item,
                                                           const std::string& path);

}  // namespace gossipod::app::agent
