// An address that only the default route matches.
#pragma once

#include "runtime/sockets/routes.h"

namespace gossipod::runtime {

// These ranges are reserved for documentation (RFC 5737, RFC 3849).
[[nodiscard]] inline Endpoint remote_address(Family family) {
  return *Endpoint::from_ip(family == Family::v4 ? "192.0.2.1" : "2001:db8::1", 1);
}

}  // namespace gossipod::runtime
