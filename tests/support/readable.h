// Checks whether a file descriptor is readable, by default without waiting.
#pragma once

#include <poll.h>

namespace gossipod::test {

inline bool readable(int descriptor, int milliseconds = 0) {
  pollfd request{.fd = descriptor, .events = POLLIN, .revents = 0};
  return ::poll(&request, 1, milliseconds) == 1;
}

}  // namespace gossipod::test
