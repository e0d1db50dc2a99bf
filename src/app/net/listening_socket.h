// ListeningSocket: a bound socket, and for a Unix socket its file, which goes with it.
//
// The file has the rights 0660 less the umask. One that nobody listens at is replaced; a live
// socket, or a file of another kind, never is.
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
  ListeningSocket(ListeningSocket&&) = default;
  ~ListeningSocket();

  [[nodiscard]] int descriptor() const { return socket_.get(); }  // does not block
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
