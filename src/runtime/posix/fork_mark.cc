#include "runtime/posix/fork_mark.h"

#include <sys/mman.h>
#include <unistd.h>

#include <new>

#include "runtime/posix/system.h"

namespace gossipod::runtime {
namespace {

using Mark = std::atomic<std::uint32_t>;

// Makes the page read as zeros in a forked child. Returns false if that is not supported.
bool wipe_on_fork([[maybe_unused]] void* page) {
#ifdef GOSSIPOD_HAS_WIPEONFORK
  return ::madvise(page, sizeof(Mark), MADV_WIPEONFORK) == 0;
#elifdef GOSSIPOD_HAS_INHERIT_ZERO
  return ::minherit(page, sizeof(Mark), INHERIT_ZERO) == 0;
#else
  return false;
#endif
}

}  // namespace

ForkMark::ForkMark() : owner_{::getpid()} {
  void* const page =
      ::mmap(nullptr, sizeof(Mark), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (page == MAP_FAILED) return;
  if (wipe_on_fork(page)) {
    mark_ = new (page) Mark{1};
  } else {
    ::munmap(page, sizeof(Mark));
  }
}

ForkMark::~ForkMark() {
  if (mark_ != nullptr) ::munmap(mark_, sizeof(Mark));
}

bool ForkMark::compare() const { return owner_ != ::getpid(); }

}  // namespace gossipod::runtime
