// The kernel closes io_uring sockets shortly after their process exits, so a process that is killed
// and restarted immediately can find its port still in use.
#pragma once

#include <gossipod/error.h>

#include <chrono>
#include <thread>

namespace gossipod::app {

// Returns the result of `start`, retrying for up to one second while it is address_in_use.
template <class Start>
auto start_with_retry(const Start& start) {
  constexpr auto pause = std::chrono::milliseconds{50};
  constexpr int tries = 20;
  for (int left = tries;; --left) {
    auto started = start();
    if (started || started.error().code != Errc::address_in_use || left == 1) return started;
    std::this_thread::sleep_for(pause);
  }
}

}  // namespace gossipod::app
