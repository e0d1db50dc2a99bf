// The HTTP health check of `gossipod run`: one GET request, judged by its status code.
//
// Only loopback addresses are supported, so neither DNS nor TLS is needed. Redirects are not
// followed. Threads: blocks the caller.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/time.h>

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace gossipod::app {

struct HttpTarget {
  Endpoint endpoint;
  std::string host;                    // the Host header
  std::string path;                    // including the query
  std::optional<Endpoint> fallback{};  // [::1] for localhost
};

// Parses a URL such as "http://127.0.0.1:8080/health". Fails with invalid_config for `field`.
[[nodiscard]] Result<HttpTarget> parse_http_url(std::string_view url, std::string_view field);

// Succeeds on a final 2xx status within `timeout`. Polls `stopped` and gives up if it is true.
[[nodiscard]] Result<void> check_http(const HttpTarget& target, Duration timeout,
                                      const std::function<bool()>& stopped);

}  // namespace gossipod::app
