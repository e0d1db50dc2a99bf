// UdpServer: answers the queries on one socket, each from the address it was sent to.
#pragma once

#include <gossipod/error.h>

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>

#include "app/agent/dns/responder.h"
#include "app/net/socket_address.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app::agent::dns {

class UdpServer {
 public:
  static Result<runtime::Fd> bind(const SocketAddress& address);

  // Borrows `io` and `responder`. `socket` comes from bind().
  UdpServer(asio::io_context& io, Responder& responder, runtime::Fd socket);
  ~UdpServer();

 private:
  // Returns false if no datagram was waiting.
  bool answer_one(Clock::time_point now);

  Responder& responder_;
  runtime::Fd socket_;
  asio::posix::stream_descriptor watch_;
};

}  // namespace gossipod::app::agent::dns
