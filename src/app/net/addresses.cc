#include "app/net/addresses.h"

#include <arpa/inet.h>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "base/text.h"
#include "runtime/sockets/address.h"
#include "runtime/sockets/routes.h"

namespace gossipod::app {

std::string host_name() {
  std::array<char, 256> name{};
  if (gethostname(name.data(), name.size() - 1) != 0) return {};
  return std::string_view{name.data()} == "(none)" ? "" : name.data();
}

bool is_host_name(std::string_view text) {
  if (text.size() > 253 || text.ends_with('.')) return false;
  const auto allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; };
  std::string_view label;
  while (!text.empty()) {
    label = take_until(text, '.');
    if (label.empty() || label.size() > 63 || label.starts_with('-') ||
        !std::ranges::all_of(label, allowed))
      return false;
  }
  return label.find_first_not_of("0123456789") != std::string_view::npos;
}

bool is_mistyped_ip(const std::string& host) {
  in_addr ignored{};
  return host != "0" && host != "127.1" && !Endpoint::from_ip(host, 0) &&
         inet_aton(host.c_str(), &ignored) != 0;
}

std::string with_plain_host(std::string address) {
  const std::size_t close = address.find(']');
  if (!address.starts_with('[') || close == std::string::npos || close == 1) return address;
  const std::string host = address.substr(1, close - 1);
  if (!host.contains(':')) return address.replace(0, close + 1, host);
  const auto ip = Endpoint::from_ip(host.substr(0, host.find('%')), 0);
  if (ip && !ip->is_link_local()) address.replace(1, host.size(), host.substr(0, host.find('%')));
  return address;
}

Result<HostPort> split_address(const std::string& address) {
  return parse_host_port(address.rfind(':') == 0 ? "0.0.0.0" + address : with_plain_host(address));
}

Result<Endpoint> resolve(const std::string& address, std::uint16_t default_port) {
  const auto parts = split_address(address);
  if (!parts) return parts.error();
  if (!parts->name.empty())
    return Error{Errc::invalid_address, address, "expected host:port, without a /"};
  const std::uint16_t port = parts->port.value_or(default_port);
  auto best = Endpoint::from_ip(parts->host, port);
  if (best) return *best;
  if (is_mistyped_ip(parts->host)) {
    return Error{Errc::invalid_address, parts->host,
                 address.find_first_not_of("0123456789") == std::string::npos
                     ? "a port needs a host; write HOST:PORT, such as 0.0.0.0:" + address
                     : "an IPv4 address has four numbers without leading zeros"};
  }

  addrinfo* list = nullptr;
  if (const int problem = getaddrinfo(parts->host.c_str(), nullptr, nullptr, &list)) {
    return Error{Errc::unresolved, parts->host, gai_strerror(problem)};
  }
  const bool prefer_v4 = !address.starts_with('[');
  for (const addrinfo* entry = list; entry != nullptr; entry = entry->ai_next) {
    const auto found = runtime::to_endpoint(entry->ai_addr, port);
    if (found && (!best || (best->is_v4() != prefer_v4 && found->is_v4() == prefer_v4)))
      best = found;
  }
  freeaddrinfo(list);
  if (!best) return Error{Errc::unresolved, parts->host, "has no IP address"};
  return *best;
}

Result<Interface> find_interface(const std::string& name) {
  Interface found{if_nametoindex(name.c_str())};
  if (found.index == 0)
    return Error{Errc::invalid_config, name, "no such network interface (see ip link)"};
  const auto all = runtime::interface_addresses();
  if (!all) return Error{Errc::system, name, "cannot list the interface's addresses"};
  for (const runtime::InterfaceAddress& entry : *all) {
    if (entry.name == name) found.addresses.push_back(entry.address);
  }
  return found;
}

std::optional<Endpoint> first_own_address(const Endpoint& wildcard) {
  const auto all = runtime::interface_addresses();
  if (!all) return std::nullopt;
  std::optional<Endpoint> best;
  for (const auto& [name, address, flags] : *all) {
    if ((flags & IFF_UP) == 0 || address.is_v4() != wildcard.is_v4()) continue;
    if (address.is_link_local() || ip_to_string(address).starts_with("169.254.")) continue;
    if (!best || (best->is_loopback() && !address.is_loopback())) best = address;
  }
  return best;
}

}  // namespace gossipod::app
