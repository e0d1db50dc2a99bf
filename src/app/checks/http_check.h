// The HTTP health check: one request, judged by its status code.
//
// TLS is not supported, and redirects are not followed. Threads: blocks the caller.
#pragma once

#include <gossipod/error.h>

#include <string>
#include <string_view>

#include "app/checks/check.h"
#include "app/checks/check_timer.h"
#include "app/checks/host_lookup.h"

namespace gossipod::app {

struct HttpTarget {
  CheckAddress address;
  std::string host;  // the Host header
  std::string path;  // including the query
};

// Parses a URL such as "http://127.0.0.1:8080/health". Fails with invalid_config.
[[nodiscard]] Result<HttpTarget> parse_http_url(std::string_view url);
// Validates the URL, the method and the headers.
[[nodiscard]] Result<void> validate_http_check(const CheckDefinition& check);

// Passes on a final 2xx status within the timeout.
[[nodiscard]] CheckResult check_http(const CheckDefinition& check, const CheckTimer& timer,
                                     HostLookup& lookup);

}  // namespace gossipod::app
