// Batched datagram I/O, with a fallback to one system call per datagram.
#pragma once

#include <sys/socket.h>

#include <span>

#include "runtime/posix/system.h"

namespace gossipod::runtime {

#ifdef GOSSIPOD_HAS_BATCHES
using BatchHeader = mmsghdr;
#else
struct BatchHeader {
  msghdr msg_hdr;
  unsigned msg_len;  // bytes received or sent
};
#endif

// Non-blocking. Return the number of messages processed, or -1 and errno if the first one fails.
[[nodiscard]] int receive_messages(int descriptor, std::span<BatchHeader> headers);
[[nodiscard]] int send_messages(int descriptor, std::span<BatchHeader> headers);

}  // namespace gossipod::runtime
