// OriginCheck: protection from DNS rebinding and cross-site requests, also behind a reverse proxy.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/agent/http/message.h"

namespace gossipod::app::agent::http {

class OriginCheck {
 public:
  // Adds a name of this agent. Returns false if it is not a host name.
  bool add_name(std::string_view name);

  // DNS rebinding can point any name at this host, so only IP addresses and known names pass.
  [[nodiscard]] bool is_own_host(std::string_view host) const;
  // False if a browser sent the request for a page of another origin.
  [[nodiscard]] bool is_same_origin(const Request& request) const;

 private:
  std::vector<std::string> names_{"localhost"};
};

// True if the request has one of the headers that reverse proxies add. Any client can add them
// too, except a page of another origin.
[[nodiscard]] bool is_proxied(const Request& request);
// True if a browser is following a link, and will show the response in a tab of its own.
[[nodiscard]] bool follows_link(const Request& request);

}  // namespace gossipod::app::agent::http
