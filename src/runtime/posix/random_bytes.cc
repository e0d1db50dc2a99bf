#include "runtime/posix/random_bytes.h"

#include <sys/types.h>
#include <unistd.h>

#include <algorithm>

#include "runtime/posix/system.h"

#if __has_include(<sys/syscall.h>)
#include <sys/syscall.h>
#endif

namespace gossipod::runtime {

#ifdef GOSSIPOD_HAS_GETRANDOM

std::size_t random_bytes(MutableBytes out) {
#ifdef SYS_getrandom
  // Avoid the getrandom() wrapper: since glibc 2.41 it keeps state in the process, which a snapshot
  // would duplicate.
  const long got = ::syscall(SYS_getrandom, out.data(), out.size(), 0);
#else
  const ssize_t got = ::getrandom(out.data(), out.size(), 0);
#endif
  return got > 0 ? static_cast<std::size_t>(got) : 0;
}

#else

std::size_t random_bytes(MutableBytes out) {
  constexpr std::size_t most = 256;  // the limit of getentropy()
  const std::size_t size = std::min(out.size(), most);
  return ::getentropy(out.data(), size) == 0 ? size : 0;
}

#endif

}  // namespace gossipod::runtime
