#include "runtime/posix/tcp_keepalive.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "runtime/keepalive.h"

namespace gossipod::runtime {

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

}  // namespace gossipod::runtime
