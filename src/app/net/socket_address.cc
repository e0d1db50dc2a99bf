#include "app/net/socket_address.h"

#include <netdb.h>
#include <netinet/in.h>
#include <sys/un.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstring>
#include <format>
#include <system_error>

#include "app/net/addresses.h"
#include "app/text/text.h"
#include "runtime/sockets/address.h"

namespace gossipod::app {
namespace {

constexpr std::string_view unix_scheme = "unix:";

Error bad_address(std::string_view text, std::string_view why) {
  return {Errc::invalid_address, "", std::format("address {}: {}", text, why)};
}

bool is_port(std::string_view text) { return parse_number<std::uint16_t>(text).has_value(); }

Result<std::vector<SocketAddress>> resolve_unix(std::string_view text) {
  const std::string_view path = text.substr(unix_scheme.size());
  sockaddr_un raw{};
  // A zero byte would name an abstract socket, which has no file permissions.
  if (path.empty() || path.size() >= sizeof(raw.sun_path) || path.contains('\0')) {
    return bad_address(
        text, std::format("a socket path must be 1 to {} bytes long", sizeof(raw.sun_path) - 1));
  }
  raw.sun_family = AF_UNIX;
  path.copy(raw.sun_path, path.size());
  SocketAddress address{.size = sizeof(raw)};
  std::memcpy(&address.storage, &raw, sizeof(raw));
  return std::vector{address};
}

}  // namespace

std::string loopback_by_default(const std::string& address) {
  const std::string port = address.substr(address.starts_with(':') ? 1 : 0);
  return port.find_first_not_of("0123456789") == std::string::npos ? "127.0.0.1:" + port : address;
}

Result<std::vector<SocketAddress>> SocketAddress::resolve(std::string_view text) {
  if (text.starts_with(unix_scheme)) return resolve_unix(text);
  if (text.starts_with('/')) return bad_address(text, "write a Unix socket as unix:PATH");
  if (is_port(text)) {
    return bad_address(
        text, std::format("a port needs a host; write HOST:PORT, such as 127.0.0.1:{}", text));
  }
  const std::size_t colon = text.rfind(':');
  if (colon == std::string::npos || text.ends_with(']')) {
    return bad_address(text, "missing port in address");
  }
  std::string host{text.substr(0, colon)};
  const std::string port{text.substr(colon + 1)};
  if (!is_port(port)) return bad_address(text, "invalid port");
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  if (is_mistyped_ip(host))
    return bad_address(text, "an IPv4 address has four numbers without leading zeros");

  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_NUMERICSERV | AI_PASSIVE;
  addrinfo* found = nullptr;
  const int code = getaddrinfo(host.empty() ? nullptr : host.c_str(), port.c_str(), &hints, &found);
  if (code != 0) {
    return Error{Errc::unresolved, "", std::format("lookup {}: {}", host, gai_strerror(code))};
  }
  std::vector<SocketAddress> addresses;
  for (const addrinfo* each = found; each != nullptr; each = each->ai_next) {
    addresses.push_back({.size = each->ai_addrlen});
    std::memcpy(&addresses.back().storage, each->ai_addr, each->ai_addrlen);
  }
  freeaddrinfo(found);
  std::ranges::stable_partition(
      addresses, [](const SocketAddress& each) { return each.storage.ss_family == AF_INET; });
  return addresses;
}

const char* SocketAddress::path() const {
  return reinterpret_cast<const char*>(&storage) + offsetof(sockaddr_un, sun_path);
}

std::optional<Endpoint> SocketAddress::endpoint() const {
  if (storage.ss_family != AF_INET && storage.ss_family != AF_INET6) return std::nullopt;
  return runtime::from_sockaddr(storage);
}

std::string SocketAddress::text() const {
  const auto ip = endpoint();
  return ip ? gossipod::to_string(*ip) : std::string{unix_scheme} + path();
}

Error SocketAddress::failure(std::string_view operation, std::string_view call, int code) const {
  std::string why = std::generic_category().message(code);
  why[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(why[0])));
  return {code == EADDRINUSE ? Errc::address_in_use : Errc::system, "",
          std::format("{} {} {}: {}: {}", operation, is_unix() ? "unix" : "tcp",
                      is_unix() ? path() : text(), call, why)};
}

}  // namespace gossipod::app
