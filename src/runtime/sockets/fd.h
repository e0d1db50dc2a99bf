// Fd: owns a file descriptor.
#pragma once

#include <unistd.h>

#include <cstdint>
#include <utility>

#include "runtime/posix/fork_guard.h"

namespace gossipod::runtime {

class Fd {
 public:
  Fd() = default;
  explicit Fd(int descriptor) : descriptor_{descriptor} {}
  // Calls `open`, which returns a descriptor or -1 with errno and must not block. The child of a
  // fork() does not inherit that descriptor: there the copy of this object is empty.
  template <class Open>
  [[nodiscard]] static Fd close_on_fork(Open open) {
    const ForkGuard guard;
    Fd fd{open()};
    if (fd) {
      guard.add(fd.descriptor_);
      fd.generation_ = fork_generation();
    }
    return fd;
  }
  Fd(Fd&& other) noexcept
      : descriptor_{std::exchange(other.descriptor_, -1)},
        generation_{std::exchange(other.generation_, 0)} {}
  Fd& operator=(Fd&& other) noexcept {
    std::swap(descriptor_, other.descriptor_);
    std::swap(generation_, other.generation_);
    return *this;
  }
  ~Fd() {
    if (get() < 0) return;
    if (generation_ == 0) {
      ::close(descriptor_);
      return;
    }
    const ForkGuard guard;
    guard.remove(descriptor_);
    ::close(descriptor_);
  }

  [[nodiscard]] int get() const {
    return generation_ == 0 || generation_ == fork_generation() ? descriptor_ : -1;
  }
  explicit operator bool() const { return get() >= 0; }

 private:
  int descriptor_ = -1;
  std::uint32_t generation_ = 0;  // the fork generation at registration; 0 if not registered
};

}  // namespace gossipod::runtime
