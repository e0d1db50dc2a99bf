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
  // Not getrandom(): since glibc 2.41 it keeps its next bytes in the process, where a snapshot
  // would copy them.
  const long got = ::syscall(SYS_getrandom, out.data(), out.size(), 0);
#else
  const ssize_t got = ::getrandom(out.data(), out.size(), 0);
#endif
  return got > 0 ? static_cast<std::size_t>(got) : 0;
}

#else

std::size_t random_bytes(MutableBytes out) {
  constexpr std::size_t most = 256;  // or getentropy() refuses
  const std::size_t size = std::min(out.size(), most);
  return ::getentropy(out.data(), size) == 0 ? size : 0;
}

#endif

}  // namespace gossipod::runtime
