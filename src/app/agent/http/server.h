// Server: accepts HTTP connections and limits their number and their unsent bytes.
#pragma once

#include <list>
#include <memory>
#include <vector>

#include "app/agent/http/connection.h"
#include "app/net/acceptor.h"
#include "app/net/local_peers.h"

namespace gossipod::app::agent::http {

// A derived class handles the requests.
class Server : private Connection::Owner {
 public:
  Server(asio::io_context& io, Acceptor::OnError on_error)
      : io_{io}, on_error_{std::move(on_error)} {}

  void listen(ListeningSocket socket);

 private:
  void on_client(ClientSocket socket, const SocketAddress& peer);
  void on_stalled(const Connection& connection) override;
  void on_closed(const Connection& connection) override;

  asio::io_context& io_;
  Acceptor::OnError on_error_;
  LocalPeers local_peers_;
  std::list<Acceptor> acceptors_;
  std::vector<std::shared_ptr<Connection>> connections_;
};

}  // namespace gossipod::app::agent::http
