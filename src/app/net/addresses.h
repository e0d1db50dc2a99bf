// Host name and network interface lookups. They block: call them at startup or on a worker thread.
#pragma once

#include <gossipod/endpoint.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

[[nodiscard]] std::string host_name();

// Whether `text` is a DNS name, without a final dot, that cannot be a mistyped IPv4 address.
[[nodiscard]] bool is_host_name(std::string_view text);

// Whether getaddrinfo() would turn `host` into an address that the user hardly meant: "7001" into
// 0.0.27.89, or "010.0.1" into 8.0.0.1. The customary "0" and "127.1" are not mistakes.
[[nodiscard]] bool is_mistyped_ip(const std::string& host);

// Removes what Go accepts and parse_host_port() does not: brackets around a host name, and the zone
// of an IPv6 address that is not link-local.
[[nodiscard]] std::string with_plain_host(std::string address);

// "host", "host:port", "[v6]:port" or ":port".
[[nodiscard]] Result<HostPort> split_address(const std::string& address);
// The same forms. As in Go, IPv4 is preferred, except for "[host]".
[[nodiscard]] Result<Endpoint> resolve(const std::string& address, std::uint16_t default_port);

struct Interface {
  unsigned index = 0;
  std::vector<Endpoint> addresses{};
};
[[nodiscard]] Result<Interface> find_interface(const std::string& name);

// The first address of the wildcard's family on an interface that is up, except link-local ones.
// Loopback is the last choice.
[[nodiscard]] std::optional<Endpoint> first_own_address(const Endpoint& wildcard);

}  // namespace gossipod::app
