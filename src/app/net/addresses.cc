#include "app/net/addresses.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <unistd.h>

#include <array>
#include <optional>

namespace gossipod::app {
namespace {

std::optional<Endpoint> endpoint_at(const sockaddr* address, std::uint16_t port) {
  const auto from = [port](const auto& ip) {
    return Endpoint::from_address({reinterpret_cast<const std::uint8_t*>(&ip), sizeof ip}, port);
  };
  const int family = address != nullptr ? address->sa_family : AF_UNSPEC;
  if (family == AF_INET) return from(reinterpret_cast<const sockaddr_in*>(address)->sin_addr);
  if (family == AF_INET6) return from(reinterpret_cast<const sockaddr_in6*>(address)->sin6_addr);
  return std::nullopt;
}

}  // namespace

std::string host_name() {
  std::array<char, 256> name{};
  if (gethostname(name.data(), name.size() - 1) != 0) return {};
  return std::string_view{name.data()} == "(none)" ? "" : name.data();
}

Result<Endpoint> resolve(const std::string& address, std::uint16_t default_port) {
  const auto parts = parse_host_port(address.rfind(':') == 0 ? "0.0.0.0" + address : address);
  if (!parts) return parts.error();
  if (!parts->name.empty())
    return Error{Errc::invalid_address, address, "expected host:port, without a /"};
  const std::uint16_t port = parts->port.value_or(default_port);
  auto best = Endpoint::from_ip(parts->host, port);
  if (best) return *best;

  addrinfo* list = nullptr;
  if (const int problem = getaddrinfo(parts->host.c_str(), nullptr, nullptr, &list)) {
    return Error{Errc::unresolved, parts->host, gai_strerror(problem)};
  }
  for (const addrinfo* entry = list; entry != nullptr; entry = entry->ai_next) {
    if (!best || (!best->is_v4() && entry->ai_family == AF_INET))
      best = endpoint_at(entry->ai_addr, port);
  }
  freeaddrinfo(list);
  if (!best) return Error{Errc::unresolved, parts->host, "has no IP address"};
  return *best;
}

Result<Interface> find_interface(const std::string& name) {
  Interface found{if_nametoindex(name.c_str())};
  if (found.index == 0)
    return Error{Errc::invalid_config, name, "no such network interface (see ip link)"};
  ifaddrs* list = nullptr;
  if (getifaddrs(&list) != 0)
    return Error{Errc::system, name, "cannot list the interface's addresses"};
  for (const ifaddrs* entry = list; entry != nullptr; entry = entry->ifa_next) {
    const auto address = endpoint_at(entry->ifa_addr, 0);
    if (address && name == entry->ifa_name) found.addresses.push_back(*address);
  }
  freeifaddrs(list);
  return found;
}

}  // namespace gossipod::app
