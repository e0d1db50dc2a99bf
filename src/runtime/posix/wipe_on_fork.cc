#include "runtime/posix/wipe_on_fork.h"

#include "runtime/posix/system.h"

namespace gossipod::runtime {

#ifdef GOSSIPOD_HAS_WIPEONFORK

bool wipe_on_fork(void* pages, std::size_t size) {
  return ::madvise(pages, size, MADV_WIPEONFORK) == 0;
}

#elifdef GOSSIPOD_HAS_INHERIT_ZERO

bool wipe_on_fork(void* pages, std::size_t size) {
  return ::minherit(pages, size, INHERIT_ZERO) == 0;
}

#else

bool wipe_on_fork(void*, std::size_t) { return false; }

#endif

}  // namespace gossipod::runtime
