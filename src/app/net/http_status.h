// Extracts the status code from a possibly incomplete HTTP/1 response.
#pragma once

#include <optional>
#include <string_view>

namespace gossipod::app {

// Skips interim (1xx) responses. Returns nullopt if `response` has no final status.
[[nodiscard]] std::optional<unsigned> final_http_status(std::string_view response);

}  // namespace gossipod::app
