#include "app/net/listening_socket.h"

#include <netinet/in.h>
#include <unistd.h>

#include <cerrno>
#include <string>

namespace gossipod::app {
namespace {

bool is_stale(const SocketAddress& address) {
  const runtime::Fd probe = address.open_stream();
  return ::connect(probe.get(), address.get(), address.size) != 0 && errno == ECONNREFUSED;
}

}  // namespace

Result<ListeningSocket> ListeningSocket::open(std::string_view address) {
  const auto resolved = SocketAddress::resolve(address);
  if (!resolved) return resolved.error();
  ListeningSocket socket{resolved->front()};
  if (!socket.socket_) return socket.last_error("socket");
  const auto bound = socket.address_.is_unix() ? socket.bind_unix() : socket.bind_tcp();
  if (!bound) return bound.error();
  if (::listen(socket.descriptor(), SOMAXCONN) != 0) return socket.last_error("listen");
  return socket;
}

Result<ListeningSocket> ListeningSocket::open_dual_stack(std::string_view address) {
  const std::size_t colon = address.rfind(':');
  const std::string_view host = address.substr(0, colon);
  if (colon == std::string_view::npos || (!host.empty() && host != "0.0.0.0")) return open(address);
  auto both = open("[::]" + std::string{address.substr(colon)});
  if (!both) return open(address);
  const auto shown = SocketAddress::resolve(":" + std::to_string(both->address_.endpoint()->port));
  if (shown) both->address_ = shown->front();
  return both;
}

ListeningSocket::ListeningSocket(const SocketAddress& address)
    : address_{address}, socket_{address.open_stream()} {}

ListeningSocket::~ListeningSocket() {
  struct stat now {};
  if (!socket_ || !file_ || ::lstat(address_.path(), &now) != 0) return;
  // Another process may have replaced the file.
  if (now.st_dev == file_->st_dev && now.st_ino == file_->st_ino) ::unlink(address_.path());
}

Result<void> ListeningSocket::bind_tcp() {
  const int on = 1;
  ::setsockopt(descriptor(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
  if (const int off = 0; address_.storage.ss_family == AF_INET6)
    ::setsockopt(descriptor(), IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof(off));
  if (::bind(descriptor(), address_.get(), address_.size) != 0) return last_error("bind");
  if (::getsockname(descriptor(), address_.get(), &address_.size) != 0) {
    return last_error("getsockname");
  }
  return {};
}

Result<void> ListeningSocket::bind_unix() {
  struct stat file {};
  if (::lstat(address_.path(), &file) == 0) {
    if (!S_ISSOCK(file.st_mode)) {
      return Error{Errc::address_in_use, "",
                   std::string{address_.path()} + " exists and is not a socket"};
    }
    if (is_stale(address_) && ::unlink(address_.path()) != 0) return last_error("unlink");
  }
  // Linux creates the file with the socket's mode, so it is never world-accessible.
  if (::fchmod(descriptor(), 0660) != 0) return last_error("fchmod");
  if (::bind(descriptor(), address_.get(), address_.size) != 0) return last_error("bind");
  if (::lstat(address_.path(), &file) == 0) file_ = file;
  return {};
}

Error ListeningSocket::last_error(std::string_view call) const {
  return address_.failure("listen", call, errno);
}

}  // namespace gossipod::app
