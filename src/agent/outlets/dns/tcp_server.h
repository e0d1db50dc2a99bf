// TcpServer: DNS over TCP (RFC 7766), with one limit on connections for all addresses.
#pragma once

#include <asio/io_context.hpp>
#include <list>
#include <memory>
#include <vector>

#include "agent/outlets/dns/responder.h"
#include "agent/rpc/acceptor.h"

namespace gossipod::agent::outlets::dns {

class TcpServer {
 public:
  // Borrows the first two.
  TcpServer(asio::io_context& io, Responder& responder, Warn warn);
  ~TcpServer();

  void listen(rpc::ListeningSocket socket);

 private:
  class Connection;

  void serve(int descriptor, const rpc::SocketAddress& remote);

  asio::io_context& io_;
  Responder& responder_;
  Warn warn_;
  std::list<rpc::Acceptor> acceptors_;
  std::vector<std::shared_ptr<Connection>> connections_;
};

}  // namespace gossipod::agent::outlets::dns
