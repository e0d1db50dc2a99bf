// The kernel closes the sockets of a ring a moment after the process that had it: who is restarted
// at once after being killed finds its port taken by itself.
#pragma once

#include <gossipod/error.h>

#include <chrono>
#include <thread>

namespace gossipod::app {

// What `start` gives, asked for a second while that is address_in_use.
template <class Start>
auto start_patiently(const Start& start) {
  constexpr auto pause = std::chrono::milliseconds{50};
  constexpr int tries = 20;
  for (int left = tries;; --left) {
    auto started = start();
    if (started || started.error().code != Errc::address_in_use || left == 1) return started;
    std::this_thread::sleep_for(pause);
  }
}

}  // namespace gossipod::app
