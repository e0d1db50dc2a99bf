// Acceptor: accepts connections on a listening socket. Asio's acceptor is not used because its
// sockets lack close-on-exec, so scripts would inherit them.
//
// Threads: the io_context's.
#pragma once

#include <asio/generic/stream_protocol.hpp>
#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/steady_timer.hpp>
#include <functional>
#include <memory>

#include "app/net/listening_socket.h"

namespace gossipod::app {

using ClientSocket = asio::generic::stream_protocol::socket;

class Acceptor {
 public:
  // The socket is non-blocking. For a Unix socket, `peer` is the local address.
  using OnClient = std::function<void(ClientSocket socket, const SocketAddress& peer)>;
  using OnError = std::function<void(const Error&)>;

  Acceptor(asio::io_context& io, ListeningSocket socket, OnClient on_client, OnError on_error);
  ~Acceptor() { watch_.release(); }
  Acceptor(const Acceptor&) = delete;
  Acceptor& operator=(const Acceptor&) = delete;

 private:
  std::function<void(std::error_code)> accept_handler();
  void accept();

  ListeningSocket socket_;
  OnClient on_client_;
  OnError on_error_;
  asio::posix::stream_descriptor watch_;
  asio::steady_timer backoff_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>();
};

}  // namespace gossipod::app
