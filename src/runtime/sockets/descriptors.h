// How close the process is to its limit of file descriptors.
#pragma once

#include <sys/resource.h>
#include <sys/socket.h>

#include <algorithm>

#include "runtime/posix/new_socket.h"

namespace gossipod::runtime {

// True if the descriptor is not among the last 1/`divisor` that the process may have. A new one
// gets the lowest free number, so all below it were in use then.
[[nodiscard]] inline bool is_below_reserve(int descriptor, rlim_t divisor) {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return true;
  return static_cast<rlim_t>(std::max(descriptor, 0)) < limit.rlim_cur - limit.rlim_cur / divisor;
}

[[nodiscard]] inline bool uses_two_thirds_of_descriptors() {
  Fd trial = new_socket(AF_INET, SOCK_STREAM);
  if (!trial) trial = new_socket(AF_INET6, SOCK_STREAM);
  return !trial || !is_below_reserve(trial.get(), 3);
}

}  // namespace gossipod::runtime
