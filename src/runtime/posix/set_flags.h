// Fallback for systems that cannot set descriptor flags at creation. It is not atomic: a concurrent
// fork and exec can leak the descriptor.
#pragma once

#include <fcntl.h>

#include "runtime/sockets/fd.h"

namespace gossipod::runtime {

// Sets O_NONBLOCK and FD_CLOEXEC. Preserves errno if `fd` is empty.
[[nodiscard]] inline Fd with_flags(Fd fd) {
  if (!fd) return fd;
  ::fcntl(fd.get(), F_SETFD, FD_CLOEXEC);
  ::fcntl(fd.get(), F_SETFL, ::fcntl(fd.get(), F_GETFL) | O_NONBLOCK);
  return fd;
}

}  // namespace gossipod::runtime
