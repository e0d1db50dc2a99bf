// ScriptRun: one execution of an event handler, with its input, output and time limit.
//
// Output may follow the shell's exit, for example from `exec > >(tee log)`. A daemon that the
// script started is similar but never closes the pipe, so the wait for the rest is bounded.
//
// Threads: the io_context's. Create it with make_shared. The destructor kills a running script.
#pragma once

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/agent/log/log.h"
#include "app/agent/scripts/script_queue.h"
#include "app/os/process.h"

namespace gossipod::app::agent {

class ScriptRun : public std::enable_shared_from_this<ScriptRun> {
 public:
  enum class State : std::uint8_t {
    running,
    exited,     // the output is still open
    lingering,  // it is still open, but the next script should wait no longer
    complete,
  };

  // `on_change` is called when the state changes other than in start() or reap().
  ScriptRun(asio::io_context& io, Log& log, ScriptJob job, std::function<void()> on_change);

  // The run is complete at once if the script cannot be started. A zero timeout is no limit.
  void start(const serf::Member& self, Duration timeout);
  // Call after SIGCHLD. Returns the script's duration, once, when it has exited.
  std::optional<Duration> reap();
  // Call once. Logs the result. Returns the response to a query, or an empty string.
  [[nodiscard]] std::string report();

  [[nodiscard]] State state() const { return state_; }
  [[nodiscard]] const ScriptJob& job() const { return job_; }

 private:
  struct Output;

  std::string spawn(const serf::Member& self);
  void limit_time(Duration timeout);
  void kill();
  void await_group(pid_t group, Duration pause);
  void finish();
  void await_output();
  void advance_to(State state);
  // Replaces any pending wait on `timer`. Does not call `act` once this run is destroyed.
  void after(asio::steady_timer& timer, Duration delay, std::function<void()> act);

  asio::io_context& io_;
  Log& log_;
  ScriptJob job_;
  std::function<void()> on_change_;
  State state_ = State::running;
  std::unique_ptr<Process> process_;  // until the shell has exited
  std::shared_ptr<Output> output_;
  std::string failure_;
  bool timed_out_ = false;
  asio::steady_timer short_timer_, long_timer_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

}  // namespace gossipod::app::agent
