// Link-local addresses (fe80::1%eth0) are rejected wherever a user enters an address. Their zone is
// an interface name on this machine, so they cannot be advertised to other members.
#pragma once

#include <gossipod/endpoint.h>

#include <string_view>

namespace gossipod {

inline constexpr const char* link_local_refused =
    "link-local addresses are not supported: use a routable address";

// Accepts addresses with or without a zone.
[[nodiscard]] inline bool names_link_local(std::string_view ip) {
  const auto endpoint = Endpoint::from_ip(ip.substr(0, ip.find('%')), 0);
  return endpoint && endpoint->is_link_local();
}

}  // namespace gossipod
