// Watchdog: sends keep-alive notifications to systemd while the protocol thread is responsive.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/steady_timer.hpp>

namespace gossipod::app::agent {

class Watchdog {
 public:
  // Does nothing unless the unit has WatchdogSec.
  Watchdog(asio::io_context& io, const Serf& node);

 private:
  void notify(Duration interval);

  const Serf& node_;
  asio::steady_timer timer_;
};

}  // namespace gossipod::app::agent
