// The listening TCP sockets of this network namespace.
#pragma once

#include <gossipod/endpoint.h>
#include <sys/types.h>

#include <optional>
#include <vector>

namespace gossipod::app {

struct TcpListener {
  Endpoint endpoint;
  uid_t owner = 0;

  [[nodiscard]] bool serves(const Endpoint& wanted) const {
    return endpoint == wanted || (endpoint.port == wanted.port && endpoint.is_unspecified());
  }
};

// Returns nullopt if the kernel or a sandbox refuses the request.
[[nodiscard]] std::optional<std::vector<TcpListener>> tcp_listeners();

}  // namespace gossipod::app
