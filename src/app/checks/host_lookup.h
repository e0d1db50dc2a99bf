// HostLookups: resolves the hosts of checks without blocking.
//
// getaddrinfo() cannot be cancelled, so a name is resolved on a small detached thread. All checks
// of that name share an unfinished lookup.
#pragma once

#include <gossipod/error.h>

#include <atomic>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "app/net/socket_address.h"

namespace gossipod::app {

struct HostLookup {
  std::string host;
  std::atomic<bool> finished = false;
  runtime::Fd notice;  // becomes readable once it has finished
  Result<std::vector<SocketAddress>> addresses = std::vector<SocketAddress>{};  // with port 0
};

class HostLookups {
 public:
  // `host` is a name, or an IP address without brackets.
  [[nodiscard]] std::shared_ptr<const HostLookup> start(const std::string& host);

 private:
  std::map<std::string, std::weak_ptr<HostLookup>> running_;
};

}  // namespace gossipod::app
