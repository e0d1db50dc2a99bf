// Signals: those that the agent heeds, as calls on the io_context's thread.
#pragma once

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <functional>

namespace gossipod::app {

class Signals {
 public:
  // Before any thread starts, so that they come here and interrupt nobody.
  static void block();

  // SIGINT, SIGTERM, SIGHUP, SIGUSR1 and SIGCHLD.
  Signals(asio::io_context& io, std::function<void(int)> handler);

 private:
  void wait();

  asio::posix::stream_descriptor descriptor_;
  std::function<void(int)> handler_;
};

}  // namespace gossipod::app
