// ListeningSocket: a bound socket. For a Unix socket it also creates and removes the socket file.
//
// The file has mode 0660 minus the umask. A stale socket file is replaced; a socket in use or any
// other kind of file is not.
#pragma once

#include <gossipod/error.h>
#include <sys/stat.h>

#include <optional>
#include <string_view>

#include "app/net/socket_address.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app {

class ListeningSocket {
 public:
  static Result<ListeningSocket> open(std::string_view address);
  // As in Go, 0.0.0.0 also accepts IPv6 where that is possible. address() still returns 0.0.0.0.
  static Result<ListeningSocket> open_dual_stack(std::string_view address);
  ListeningSocket(ListeningSocket&&) = default;
  ~ListeningSocket();

  [[nodiscard]] int descriptor() const { return socket_.get(); }  // non-blocking
  [[nodiscard]] const SocketAddress& address() const { return address_; }

 private:
  explicit ListeningSocket(const SocketAddress& address);
  Result<void> bind_tcp();
  Result<void> bind_unix();
  [[nodiscard]] Error last_error(std::string_view call) const;

  SocketAddress address_;
  runtime::Fd socket_;
  std::optional<struct stat> file_;
};

}  // namespace gossipod::app
