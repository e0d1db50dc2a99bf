// Host name and network interface lookups. They block: call them at startup or on a worker thread.
#pragma once

#include <gossipod/endpoint.h>

#include <cstdint>
#include <string>
#include <vector>

namespace gossipod::app {

[[nodiscard]] std::string host_name();

// "host", "host:port", "[v6]:port" or ":port"; IPv4 is preferred.
[[nodiscard]] Result<Endpoint> resolve(const std::string& address, std::uint16_t default_port);

struct Interface {
  unsigned index = 0;
  std::vector<Endpoint> addresses{};
};
[[nodiscard]] Result<Interface> find_interface(const std::string& name);

}  // namespace gossipod::app
