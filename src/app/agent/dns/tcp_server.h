// TcpServer: DNS over TCP (RFC 7766). All listening addresses share one connection limit.
#pragma once

#include <asio/io_context.hpp>
#include <list>
#include <memory>
#include <vector>

#include "app/agent/dns/responder.h"
#include "app/net/acceptor.h"

namespace gossipod::app::agent::dns {

class TcpServer {
 public:
  // Borrows `io` and `responder`.
  TcpServer(asio::io_context& io, Responder& responder, Warn warn);
  ~TcpServer();

  void listen(ListeningSocket socket);

 private:
  class Connection;

  void serve(ClientSocket socket, const SocketAddress& remote);

  asio::io_context& io_;
  Responder& responder_;
  Warn warn_;
  std::list<Acceptor> acceptors_;
  std::vector<std::shared_ptr<Connection>> connections_;
};

}  // namespace gossipod::app::agent::dns
