// ForkGuard: keeps the library's descriptors out of the child of fork(). A child that held them
// would keep the node's port bound and its connections open after the parent has ended.
//
// A pthread_atfork() handler replaces each registered descriptor in the child with an unconnected
// placeholder. The number stays in use, so a reactor that still refers to it cannot reach a file
// that the child opens later. The registry is process-wide because fork() is.
//
// While a ForkGuard exists, fork() waits. Open and register a descriptor under one guard, and
// unregister and close it under one guard. Never block or call user code while holding one.
//
// Threads: any. Not recursive.
#pragma once

#include <cstdint>

namespace gossipod::runtime {

class ForkGuard {
 public:
  // Both preserve errno.
  ForkGuard();
  ~ForkGuard();
  ForkGuard(const ForkGuard&) = delete;
  ForkGuard& operator=(const ForkGuard&) = delete;

  void add(int descriptor) const;
  void remove(int descriptor) const;

 private:
  int cancel_state_ = 0;
};

// Never 0, and higher in a child than in its parent. A descriptor that was registered in an earlier
// generation is no longer the library's, and must not be used or closed.
[[nodiscard]] std::uint32_t fork_generation();

}  // namespace gossipod::runtime
