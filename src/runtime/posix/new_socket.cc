#include "runtime/posix/new_socket.h"

#include <netinet/tcp.h>

#include "runtime/keepalive.h"
#include "runtime/posix/set_flags.h"
#include "runtime/posix/system.h"

namespace gossipod::runtime {
namespace {

// Some macOS releases lack MSG_NOSIGNAL.
Fd without_signals(Fd fd) {
#ifdef SO_NOSIGPIPE
  const int on = 1;
  if (fd) ::setsockopt(fd.get(), SOL_SOCKET, SO_NOSIGPIPE, &on, sizeof on);
#endif
  return fd;
}

}  // namespace

#ifdef GOSSIPOD_HAS_SOCKET_FLAGS

Fd new_socket(int family, int type) {
  return without_signals(
      Fd::close_on_fork([&] { return ::socket(family, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0); }));
}

Fd accept_one(int listener, sockaddr_storage& from) {
  socklen_t size = sizeof from;
  auto* const address = reinterpret_cast<sockaddr*>(&from);
  return without_signals(Fd::close_on_fork(
      [&] { return ::accept4(listener, address, &size, SOCK_NONBLOCK | SOCK_CLOEXEC); }));
}

#else

Fd new_socket(int family, int type) {
  return without_signals(with_flags(Fd::close_on_fork([&] { return ::socket(family, type, 0); })));
}

Fd accept_one(int listener, sockaddr_storage& from) {
  socklen_t size = sizeof from;
  auto* const address = reinterpret_cast<sockaddr*>(&from);
  return without_signals(
      with_flags(Fd::close_on_fork([&] { return ::accept(listener, address, &size); })));
}

#endif

void enable_keepalive(int descriptor) {
  const auto set = [descriptor](int level, int option, int value) {
    ::setsockopt(descriptor, level, option, &value, sizeof value);
  };
#ifdef TCP_KEEPIDLE
  set(IPPROTO_TCP, TCP_KEEPIDLE, keepalive_idle_seconds);
#elif defined(TCP_KEEPALIVE)  // its name on macOS
  set(IPPROTO_TCP, TCP_KEEPALIVE, keepalive_idle_seconds);
#endif
#ifdef TCP_KEEPINTVL
  set(IPPROTO_TCP, TCP_KEEPINTVL, keepalive_interval_seconds);
#endif
#ifdef TCP_KEEPCNT
  set(IPPROTO_TCP, TCP_KEEPCNT, keepalive_probes);
#endif
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
}

void prefer_public_address(int descriptor) {
#ifdef IPV6_ADDR_PREFERENCES
  constexpr int option = IPV6_ADDR_PREFERENCES;
  constexpr int value = 2;  // IPV6_PREFER_SRC_PUBLIC, defined only in kernel headers
#elifdef IPV6_PREFER_TEMPADDR
  constexpr int option = IPV6_PREFER_TEMPADDR;
  constexpr int value = 0;
#endif
#if defined(IPV6_ADDR_PREFERENCES) || defined(IPV6_PREFER_TEMPADDR)
  ::setsockopt(descriptor, IPPROTO_IPV6, option, &value, sizeof value);
#else
  static_cast<void>(descriptor);
#endif
}

}  // namespace gossipod::runtime
