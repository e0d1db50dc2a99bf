// A node's two sockets: datagrams, and a listener for streams, on one port.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/loop.h>

#include "runtime/sockets/fd.h"
#include "runtime/sockets/segmentation.h"

namespace gossipod::runtime {

struct Sockets {
  Fd datagrams;  // none without LinkOptions::datagrams
  Fd listener;
  Endpoint local;
  int family = 0;
  Segmentation segmentation{};
};

// Connections that wait to be accepted, at most.
inline constexpr int backlog = 1024;

// Not blocking, closed on exec. Port 0 takes a number that is free for both.
[[nodiscard]] Result<Sockets> open_sockets(const LinkOptions& options);

[[nodiscard]] Endpoint local_endpoint(int descriptor);

// Not blocking, connecting; or none, with errno.
[[nodiscard]] Fd start_connecting(const Endpoint& to);

// What a stream's socket needs, whichever side began.
void prepare_stream(int descriptor);

// A datagram that the kernel refused to send.
struct Refusal {
  Endpoint to;
  int number = 0;  // of the error
};
// "Network is unreachable".
[[nodiscard]] Error send_error(int number);

// "127.0.0.1:7946: Connection refused".
[[nodiscard]] Error connection_error(const Endpoint& peer, int number);

}  // namespace gossipod::runtime
