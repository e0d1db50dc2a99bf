// Source address lookup and network change notification. These query the kernel and send no
// packets.
//
// Threads: thread-safe.
#pragma once

#include <gossipod/endpoint.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "runtime/sockets/fd.h"

namespace gossipod::runtime {

// Returns the source address for a destination, with port 0, or nullopt if there is no route.
[[nodiscard]] std::optional<Endpoint> source_towards(const Endpoint& to);

// Whether packets to this IP address are delivered to this machine.
[[nodiscard]] bool is_local_address(const Endpoint& address);

enum class Family : std::uint8_t { v4, v6 };
// An address that only the default route matches: it is reserved for documentation.
[[nodiscard]] inline Endpoint remote_address(Family family) {
  return *Endpoint::from_ip(family == Family::v4 ? "192.0.2.1" : "2001:db8::1", 1);
}
// Returns the source address of the default route, or nullopt if there is none or netlink fails.
[[nodiscard]] std::optional<Endpoint> default_source(Family family);

struct InterfaceAddress {
  std::string name;
  Endpoint address;
  unsigned flags = 0;  // IFF_UP and others
};
// The IP addresses of all interfaces, or nullopt if they cannot be listed.
[[nodiscard]] std::optional<std::vector<InterfaceAddress>> interface_addresses();
// The addresses of this machine's interfaces that are up and connected.
[[nodiscard]] std::vector<Endpoint> own_addresses();

// Returns a descriptor that becomes readable when a local address or route changes. It is empty if
// a sandbox blocks netlink.
[[nodiscard]] Fd watch_network();

}  // namespace gossipod::runtime
