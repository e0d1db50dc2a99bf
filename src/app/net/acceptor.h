// Acceptor: takes the connections that come to a listening socket. It is not Asio's, whose sockets
// scripts would inherit.
//
// Threads: the io_context's.
#pragma once

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/steady_timer.hpp>
#include <functional>
#include <memory>

#include "app/net/listening_socket.h"

namespace gossipod::app {

class Acceptor {
 public:
  // The descriptor does not block, and is the callee's. The peer of a Unix socket is our address.
  using OnClient = std::function<void(int descriptor, const SocketAddress& peer)>;
  using OnError = std::function<void(const Error&)>;

  Acceptor(asio::io_context& io, ListeningSocket socket, OnClient on_client, OnError on_error);
  ~Acceptor() { watch_.release(); }
  Acceptor(const Acceptor&) = delete;
  Acceptor& operator=(const Acceptor&) = delete;

 private:
  std::function<void(std::error_code)> accept_later();
  void accept();

  ListeningSocket socket_;
  OnClient on_client_;
  OnError on_error_;
  asio::posix::stream_descriptor watch_;
  asio::steady_timer pause_;
  std::shared_ptr<bool> exists_ = std::make_shared<bool>();
};

}  // namespace gossipod::app
