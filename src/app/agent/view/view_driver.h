// ViewDriver: connects the ViewMachine to the node and the clock.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <optional>

#include "app/agent/view/view_machine.h"

namespace gossipod::app::agent {

class ViewDriver {
 public:
  // Borrows `io` and `node`. Calls `on_change` with the first view.
  ViewDriver(asio::io_context& io, const Serf& node, const Config& config, const Settings& settings,
             ViewListener on_change);

  void on_event(const Event& event);
  void on_removed(const Member& member);
  void on_progress(JoinProgress progress);

 private:
  void update();

  asio::io_context& io_;
  const Serf& node_;
  const ViewListener on_change_;
  ViewMachine machine_;
  asio::steady_timer timer_{io_};
  std::optional<View> view_;
};

}  // namespace gossipod::app::agent
