// Checks a file descriptor without waiting.
#pragma once

#include <poll.h>

namespace gossipod::test {

inline bool is_readable(int descriptor) {
  pollfd request{.fd = descriptor, .events = POLLIN, .revents = 0};
  return ::poll(&request, 1, 0) == 1;
}

}  // namespace gossipod::test
