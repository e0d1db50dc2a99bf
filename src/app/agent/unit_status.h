// UnitStatus: reports the agent's readiness, status line and liveness to systemd.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <string>

#include "app/agent/view/view.h"

namespace gossipod::app::agent {

class UnitStatus {
 public:
  // The unit has started once the agent has joined, or after `join_wait`, because the boot, reloads
  // and package upgrades all wait for that.
  UnitStatus(asio::io_context& io, const Serf& node, Duration join_wait);

  void on_view(const View& view);
  void on_reloading();
  void on_reloaded(bool succeeded);
  void on_stopping();

 private:
  void feed_watchdog(Duration interval);
  void report();
  void send(const std::string& state);

  const Serf& node_;
  asio::steady_timer timer_, watchdog_timer_;
  View view_;
  std::string sent_;
  bool started_ = false;
  bool reload_failed_ = false;
  bool stopping_ = false;
};

}  // namespace gossipod::app::agent
