// SocketAddress: a stream socket address, written "host:port" or "unix:PATH".
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <sys/socket.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

struct SocketAddress {
  sockaddr_storage storage{};
  socklen_t size = sizeof(storage);

  // Blocks on DNS. Returns at least one address, IPv4 first; ":7373" means all interfaces.
  // Errors: invalid_address, unresolved.
  static Result<std::vector<SocketAddress>> resolve(std::string_view text);

  [[nodiscard]] sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }
  [[nodiscard]] const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&storage); }
  [[nodiscard]] bool is_unix() const { return storage.ss_family == AF_UNIX; }
  [[nodiscard]] const char* path() const;                  // if is_unix()
  [[nodiscard]] std::optional<Endpoint> endpoint() const;  // if !is_unix()
  [[nodiscard]] std::string text() const;
  [[nodiscard]] runtime::Fd open_stream() const {
    return runtime::Fd{::socket(storage.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)};
  }

  // Formats the error as Go does: "dial tcp 127.0.0.1:7373: connect: connection refused".
  [[nodiscard]] Error failure(std::string_view operation, std::string_view call, int code) const;
};

// For the HTTP and DNS interfaces: expands "7374" and ":7374" to "127.0.0.1:7374".
[[nodiscard]] std::string loopback_by_default(const std::string& address);

}  // namespace gossipod::app
