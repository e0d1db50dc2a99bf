// JoinStatus: decides whether the agent has joined its cluster, for both systemd and /readyz.
//
// An agent with seeds or a snapshot waits for another member, for at most blind_max. An agent whose
// name is in use at another address waits until the name is released.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/observer.h>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>

#include "app/agent/config/settings.h"

namespace gossipod::app::agent {

class JoinStatus {
 public:
  enum class State : std::uint8_t { joining, name_in_use, joined };

  JoinStatus(asio::io_context& io, std::function<void(State)> on_change)
      : on_change_{std::move(on_change)}, timer_{io} {}

  // Reports the first state. Earlier log records are taken into account.
  void start(const Settings& settings);
  void on_record(Fact::Id id);
  void on_start_join_done();
  // Every seed is this agent itself.
  void on_only_seed();

 private:
  void update();

  std::function<void(State)> on_change_;
  asio::steady_timer timer_;
  std::optional<State> state_;  // empty before start()
  bool started_ = false;
  bool in_start_join_ = false;
  bool awaits_seed_ = false;
  bool awaits_snapshot_ = false;
  bool done_waiting_ = false;  // another member is known, or blind_max has passed
  bool name_in_use_ = false;
};

}  // namespace gossipod::app::agent
