// Asks a service of this machine by HTTP whether it is well: one GET, and the code of the answer.
//
// Only addresses of the loopback, which need no names looked up and no certificates; a redirect is
// not followed. Threads: waits on the caller's.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/time.h>

#include <functional>
#include <string>
#include <string_view>

namespace gossipod::app {

struct HttpTarget {
  Endpoint endpoint;
  std::string host;  // for the header of that name
  std::string path;  // with the query
};

// "http://127.0.0.1:8080/health"; for anything else invalid_config with `field`.
[[nodiscard]] Result<HttpTarget> parse_http_url(std::string_view url, std::string_view field);

// Success: it answered 2xx in time. `stopped` is asked now and then; true ends the wait.
[[nodiscard]] Result<void> check_http(const HttpTarget& target, Duration longest,
                                      const std::function<bool()>& stopped);

}  // namespace gossipod::app
