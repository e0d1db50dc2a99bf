// UnitStatus: reports the agent's readiness and status line to systemd.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/time.h>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <string>

#include "app/agent/view/view.h"

namespace gossipod::app::agent {

class UnitStatus {
 public:
  // The unit has started once the agent has joined, or after `join_wait`, because the boot, reloads
  // and package upgrades all wait for that.
  UnitStatus(asio::io_context& io, Duration join_wait);

  void on_view(const View& view);
  void on_reloading();
  void on_reloaded(bool succeeded);
  void on_stopping();

 private:
  void report();
  void send(const std::string& state);

  asio::steady_timer timer_;
  View view_;
  std::string sent_;
  bool started_ = false;
  bool reload_failed_ = false;
  bool stopping_ = false;
};

}  // namespace gossipod::app::agent
