#include "runtime/sockets/routes.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <cstring>

#include "runtime/posix/new_socket.h"
#include "runtime/sockets/address.h"

namespace gossipod::runtime {
namespace {

std::optional<Endpoint> to_endpoint(const sockaddr* address) {
  if (address == nullptr) return std::nullopt;
  const bool v4 = address->sa_family == AF_INET;
  if (!v4 && address->sa_family != AF_INET6) return std::nullopt;
  sockaddr_storage copy{};
  std::memcpy(&copy, address, v4 ? sizeof(sockaddr_in) : sizeof(sockaddr_in6));
  return from_sockaddr(copy);
}

}  // namespace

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

std::vector<Endpoint> own_addresses() {
  std::vector<Endpoint> found;
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) return found;
  for (const ifaddrs* at = first; at != nullptr; at = at->ifa_next) {
    constexpr unsigned usable = IFF_UP | IFF_RUNNING;  // excludes bridges without ports
    if ((at->ifa_flags & usable) != usable) continue;
    if (const auto endpoint = to_endpoint(at->ifa_addr)) found.push_back(*endpoint);
  }
  ::freeifaddrs(first);
  for (Endpoint& endpoint : found) endpoint.port = 0;
  return found;
}

}  // namespace gossipod::runtime
