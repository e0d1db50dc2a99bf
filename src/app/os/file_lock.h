// A lock between two processes that use the same state, such as an agent and its successor.
#pragma once

#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>
#include <chrono>
#include <string>
#include <thread>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

// The lock lasts until the descriptor is closed. The caller continues without it if the file
// cannot be opened, or after 5 s, because its holder may be paused. `flags` may be O_CREAT.
[[nodiscard]] inline runtime::Fd lock_file(const std::string& path, int flags = 0) {
  runtime::Fd file{open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC | flags, 0600)};
  const auto is_held = [&] { return flock(file.get(), LOCK_EX | LOCK_NB) != 0 && errno == EAGAIN; };
  for (int left = 500; left > 0 && is_held(); --left)
    std::this_thread::sleep_for(std::chrono::milliseconds{10});
  return file;
}

}  // namespace gossipod::app
