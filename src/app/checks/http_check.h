// The HTTP health check: one request, judged by its status code.
//
// Redirects are not followed.
#pragma once

#include <gossipod/error.h>

#include <memory>
#include <string>
#include <string_view>

#include "app/checks/check.h"
#include "app/checks/check_connection.h"
#include "app/checks/https_session.h"

namespace gossipod::app {

struct HttpTarget {
  CheckAddress address;
  std::string host;  // the Host header
  std::string path;  // including the query
};

// Parses a URL such as "http://127.0.0.1:8080/health". Fails with invalid_config.
[[nodiscard]] Result<HttpTarget> parse_http_url(std::string_view url);
// Validates the URL, the method, the headers and the TLS server name.
[[nodiscard]] Result<void> validate_http_check(const CheckDefinition& check);

// Passes if a complete response with a 2xx status arrives within the timeout. An https URL needs
// `tls`; see start_https_check().
[[nodiscard]] std::unique_ptr<CheckRun> start_http_check(
    CheckLoop& loop, const CheckDefinition& check, const CheckRun::Done& done,
    std::unique_ptr<HttpsSession> tls = nullptr);

}  // namespace gossipod::app
