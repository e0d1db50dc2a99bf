// SocketAddress: where an agent takes RPC, "host:port" or "unix:PATH".
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <sys/socket.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::app {

struct SocketAddress {
  sockaddr_storage storage{};
  socklen_t size = sizeof(storage);

  // Waits for DNS. At least one, IPv4 first; ":7373" is every interface. invalid_address,
  // unresolved.
  static Result<std::vector<SocketAddress>> resolve(std::string_view text);

  [[nodiscard]] sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }
  [[nodiscard]] const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&storage); }
  [[nodiscard]] bool is_unix() const { return storage.ss_family == AF_UNIX; }
  [[nodiscard]] const char* path() const;                  // if is_unix()
  [[nodiscard]] std::optional<Endpoint> endpoint() const;  // if not
  [[nodiscard]] std::string text() const;

  // In Go's words: "dial tcp 127.0.0.1:7373: connect: connection refused".
  [[nodiscard]] Error failure(std::string_view operation, std::string_view call, int code) const;
};

// For the outlets: "7374" and ":7374" are "127.0.0.1:7374".
[[nodiscard]] std::string loopback_by_default(const std::string& address);

}  // namespace gossipod::app
