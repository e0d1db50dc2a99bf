// TcpServer: DNS over TCP (RFC 7766), with one limit on connections for all addresses.
#pragma once

#include <asio/io_context.hpp>
#include <memory>
#include <vector>

#include "agent/outlets/dns/responder.h"
#include "agent/rpc/listening_socket.h"

namespace gossipod::agent::outlets::dns {

class TcpServer {
 public:
  // Borrows both.
  TcpServer(asio::io_context& io, Responder& responder);
  ~TcpServer();

  void listen(rpc::ListeningSocket socket);

 private:
  struct Listener;
  class Connection;

  void await_client(Listener& listener);
  void accept(Listener& listener);
  void serve(int descriptor, const rpc::SocketAddress& remote);

  asio::io_context& io_;
  Responder& responder_;
  std::vector<std::unique_ptr<Listener>> listeners_;
  std::vector<std::shared_ptr<Connection>> connections_;
};

}  // namespace gossipod::agent::outlets::dns
