// Sockets as all of ours are: not blocking, closed on exec and on fork, and without a signal when
// the peer is gone.
#pragma once

#include <sys/socket.h>

#include "runtime/sockets/fd.h"

namespace gossipod::runtime {

// As socket(2), with errno. Of AF_INET or AF_INET6.
[[nodiscard]] Fd new_socket(int family, int type);

// As accept(2), with errno.
[[nodiscard]] Fd accept_one(int listener, sockaddr_storage& from);

// From now on it sends from an address that stays, not from one that changes every day (RFC 5014).
void prefer_public_address(int descriptor);

}  // namespace gossipod::runtime
