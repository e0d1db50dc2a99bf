#include "runtime/sockets/routes.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <sys/socket.h>

#include <algorithm>

#include "runtime/posix/new_socket.h"
#include "runtime/sockets/address.h"

namespace gossipod::runtime {

// Connecting a datagram socket selects a source address without sending anything.
std::optional<Endpoint> source_towards(const Endpoint& to) {
  const int family = to.is_v4() ? AF_INET : AF_INET6;
  const Fd fd = new_socket(family, SOCK_DGRAM);
  if (!fd) return std::nullopt;
  if (family == AF_INET6) prefer_public_address(fd.get());
  sockaddr_storage address{};
  socklen_t size = to_sockaddr(to, family, address);
  auto* as_address = reinterpret_cast<sockaddr*>(&address);
  if (::connect(fd.get(), as_address, size) != 0) return std::nullopt;
  size = sizeof address;
  if (::getsockname(fd.get(), as_address, &size) != 0) return std::nullopt;
  Endpoint source = from_sockaddr(address);
  source.port = 0;
  return source;
}

bool is_local_address(const Endpoint& address) {
  if (address.is_loopback()) return true;
  const auto source = source_towards(address);
  if (source && source->ip == address.ip) return true;
  // The route to a secondary address has the interface's primary address as its source.
  return std::ranges::count(own_addresses(), address.ip, &Endpoint::ip) > 0;
}

std::optional<std::vector<InterfaceAddress>> interface_addresses() {
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) return std::nullopt;
  std::vector<InterfaceAddress> found;
  for (const ifaddrs* at = first; at != nullptr; at = at->ifa_next) {
    if (const auto address = to_endpoint(at->ifa_addr, 0))
      found.push_back({at->ifa_name, *address, at->ifa_flags});
  }
  ::freeifaddrs(first);
  return found;
}

std::vector<Endpoint> own_addresses() {
  constexpr unsigned usable = IFF_UP | IFF_RUNNING;  // excludes bridges without ports
  std::vector<Endpoint> found;
  for (const auto& entry : interface_addresses().value_or(std::vector<InterfaceAddress>{})) {
    if ((entry.flags & usable) == usable) found.push_back(entry.address);
  }
  return found;
}

}  // namespace gossipod::runtime
