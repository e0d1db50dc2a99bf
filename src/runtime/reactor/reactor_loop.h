// ReactorLoop: the loop of a reactor: what its links share beyond SocketLoop.
//
// Threads: the loop's, except post().
#pragma once

#include <memory>

#include "runtime/reactor/reactor_link.h"
#include "runtime/sockets/datagrams.h"
#include "runtime/sockets/socket_loop.h"

namespace gossipod::runtime {

class ReactorLoop : public SocketLoop {
 public:
  using SocketLoop::SocketLoop;

  Result<std::shared_ptr<SocketLink>> attach(const LinkOptions& options, Sink& sink) {
    return enter_link(options, sink, [&](Sockets sockets, std::uint32_t slot) {
      return std::make_shared<ReactorLink>(*this, sink, std::move(sockets), slot);
    });
  }
  [[nodiscard]] Datagrams& datagrams() { return datagrams_; }

 private:
  Datagrams datagrams_;
};

}  // namespace gossipod::runtime
