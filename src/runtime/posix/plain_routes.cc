// Route lookups on systems without netlink.
#include "runtime/posix/system.h"

#ifndef GOSSIPOD_HAS_NETLINK

#include "runtime/posix/set_flags.h"
#include "runtime/sockets/routes.h"

namespace gossipod::runtime {

std::optional<Endpoint> default_source(Family family) {
  return source_towards(remote_address(family));
}

// A routing socket receives a message for each change; see route(4).
Fd watch_network() {
#ifdef GOSSIPOD_HAS_ROUTE_SOCKET
  return with_flags(Fd::close_on_fork([] { return ::socket(PF_ROUTE, SOCK_RAW, 0); }));
#else
  return {};
#endif
}

}  // namespace gossipod::runtime

#endif
