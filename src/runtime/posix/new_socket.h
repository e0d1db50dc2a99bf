// Creates sockets that are non-blocking, closed on exec and on fork, and never raise SIGPIPE.
#pragma once

#include <sys/socket.h>

#include "runtime/sockets/fd.h"

namespace gossipod::runtime {

// Like socket(2), for AF_INET or AF_INET6. Sets errno on failure.
[[nodiscard]] Fd new_socket(int family, int type);

// Like accept(2). Sets errno on failure.
[[nodiscard]] Fd accept_one(int listener, sockaddr_storage& from);

// With the timing of runtime/keepalive.h. A system that lacks an option uses its own default.
void enable_keepalive(int descriptor);

// Prefers a stable IPv6 source address to a temporary one (RFC 5014).
void prefer_public_address(int descriptor);

}  // namespace gossipod::runtime
