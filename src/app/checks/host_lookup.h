// HostLookup: resolves the host of one check, with a deadline.
//
// getaddrinfo() cannot be cancelled, so a name is resolved on a detached thread. The next call
// waits for an unfinished lookup instead of starting another.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "app/checks/check_timer.h"
#include "app/net/socket_address.h"

namespace gossipod::app {

struct CheckAddress {
  std::string host;  // a name, or an IP address without brackets
  std::uint16_t port = 0;
};

class HostLookup {
 public:
  // Every call must pass the same address.
  [[nodiscard]] Result<std::vector<SocketAddress>> resolve(const CheckAddress& address,
                                                           const CheckTimer& timer,
                                                           CheckTimer::Time deadline);

 private:
  struct Pending;
  std::shared_ptr<Pending> pending_;
};

}  // namespace gossipod::app
