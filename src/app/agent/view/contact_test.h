// ContactTest: finds out whether any other host still responds.
//
// The node reports isolation only if no member at all responds, and members on its own host always
// do. Without this test, the agent would serve ever shorter lists until the last host is dead.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/gossipod.h>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <cstdint>
#include <functional>
#include <utility>

#include "app/agent/view/host_table.h"

namespace gossipod::app::agent {

class ContactTest {
 public:
  enum class State : std::uint8_t { idle, testing, cut_off };

  // Borrows the references. `on_verdict` receives `cut_off`, or `idle` once a host responds.
  ContactTest(asio::io_context& io, const Gossipod& node, const Config& config, HostTable& hosts,
              std::function<void(State)> on_verdict)
      : io_{io}, node_{node}, config_{config}, hosts_{hosts}, on_verdict_{std::move(on_verdict)} {}

  // Runs until a host responds or stop() is called. Does nothing if it is running.
  void start();
  void stop() { state_ = State::idle; }
  [[nodiscard]] State state() const { return state_; }

 private:
  void run_round();
  void on_result(bool responded);

  asio::io_context& io_;
  const Gossipod& node_;
  const Config& config_;
  HostTable& hosts_;
  const std::function<void(State)> on_verdict_;
  asio::steady_timer timer_{io_};
  State state_ = State::idle;
  int rounds_ = 0;
};

}  // namespace gossipod::app::agent
