#include <gossipod/assert.h>
#include <gossipod/entropy.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>

#include "runtime/posix/system.h"

#if __has_include(<sys/syscall.h>)
#include <sys/syscall.h>
#endif

namespace gossipod::inline v0 {
namespace {

// Returns the number of bytes written, or -1 and sets errno.
long random_bytes(MutableBytes out) {
#ifndef GOSSIPOD_HAS_GETRANDOM
  const std::size_t size = std::min<std::size_t>(out.size(), 256);  // the limit of getentropy()
  return ::getentropy(out.data(), size) == 0 ? static_cast<long>(size) : -1;
#elifdef SYS_getrandom
  // Avoid the getrandom() wrapper: since glibc 2.41 it keeps state in the process, which a snapshot
  // would duplicate.
  return ::syscall(SYS_getrandom, out.data(), out.size(), 0);
#else
  return ::getrandom(out.data(), out.size(), 0);
#endif
}

class SystemEntropy final : public Entropy {
 public:
  // Without randomness there are no safe nonces, so there is nothing to go on with.
  void fill(MutableBytes out) noexcept override {
    while (!out.empty()) {
      const long got = random_bytes(out);
      GOSSIPOD_ASSERT(got > 0 || errno == EINTR);
      if (got > 0) out = out.subspan(static_cast<std::size_t>(got));
    }
  }
};

}  // namespace

std::unique_ptr<Entropy> system_entropy() { return std::make_unique<SystemEntropy>(); }

}  // namespace gossipod::inline v0
