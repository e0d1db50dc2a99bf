// UdpServer: answers the datagrams of one socket, each from the address it was sent to.
#pragma once

#include <gossipod/error.h>

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>

#include "agent/outlets/dns/responder.h"
#include "agent/rpc/socket_address.h"
#include "runtime/sockets/fd.h"

namespace gossipod::agent::outlets::dns {

class UdpServer {
 public:
  static Result<runtime::Fd> bind(const rpc::SocketAddress& address);

  // Borrows the first two. `socket` is from bind().
  UdpServer(asio::io_context& io, Responder& responder, runtime::Fd socket);
  ~UdpServer();

 private:
  void await_queries();
  // False if none was waiting.
  bool answer_one(Clock::time_point now);

  Responder& responder_;
  runtime::Fd socket_;
  asio::posix::stream_descriptor watch_;
};

}  // namespace gossipod::agent::outlets::dns
