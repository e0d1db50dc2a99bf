// How close the process is to its limit of file descriptors.
#pragma once

#include <sys/resource.h>
#include <sys/socket.h>

#include "runtime/posix/new_socket.h"

namespace gossipod::runtime {

// A new descriptor gets the lowest free number, so all below it are in use.
[[nodiscard]] inline bool uses_two_thirds_of_descriptors() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return false;
  Fd trial = new_socket(AF_INET, SOCK_STREAM);
  if (!trial) trial = new_socket(AF_INET6, SOCK_STREAM);
  return !trial || static_cast<rlim_t>(trial.get()) >= limit.rlim_cur - limit.rlim_cur / 3;
}

}  // namespace gossipod::runtime
