#include "app/net/local_socket.h"

#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdlib>

namespace gossipod::app {

runtime::Fd connect_local(std::string_view path, int type) {
  sockaddr_un where{};
  if (path.size() >= sizeof where.sun_path) {
    errno = ENAMETOOLONG;
    return {};
  }
  where.sun_family = AF_UNIX;
  std::ranges::copy(path, where.sun_path);
  if (path.starts_with('@')) where.sun_path[0] = '\0';
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
  runtime::Fd socket{::socket(AF_UNIX, type | SOCK_CLOEXEC, 0)};
  if (!socket || ::connect(socket.get(), reinterpret_cast<const sockaddr*>(&where), size) != 0)
    return {};
  return socket;
}

void notify_service_manager(std::string_view state) {
  const char* path = std::getenv("NOTIFY_SOCKET");
  if (path == nullptr) return;
  if (const auto socket = connect_local(path, SOCK_DGRAM)) {
    ::send(socket.get(), state.data(), state.size(), MSG_NOSIGNAL);
  }
}

}  // namespace gossipod::app
