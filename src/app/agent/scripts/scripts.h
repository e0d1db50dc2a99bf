// Scripts: runs the event handlers. Each command has its own queue, so it receives its events in
// order, one at a time, and does not delay other commands.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <asio/io_context.hpp>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/log/log.h"
#include "app/agent/scripts/event_script.h"

namespace gossipod::app::agent {

class Scripts {
 public:
  struct Hooks {
    std::function<serf::Member()> self;
    std::function<void(const serf::Event& query, const std::string& response)> respond;
    std::function<void(const serf::Event& event)> started;
    std::function<void(const std::string& command, Duration took)> ran;
    std::function<void()> idle;  // the last script has finished
  };

  Scripts(asio::io_context& io, Log& log, Hooks hooks);

  // Applies to future events. Queued events keep their scripts.
  void configure(const Settings& settings);
  [[nodiscard]] const std::vector<EventScript>& configured() const { return scripts_; }

  void on_event(const serf::Event& event);
  void reap();  // call after SIGCHLD
  [[nodiscard]] bool idle() const { return queues_.empty(); }
  // Kills running scripts and drops queued events, logging one line per command.
  void abandon();

 private:
  class Queue;
  void remove_idle_queues();

  asio::io_context& io_;
  Log& log_;
  Hooks hooks_;
  std::vector<EventScript> scripts_;
  Duration timeout_{};
  std::map<std::string, std::shared_ptr<Queue>> queues_;  // non-empty queues, by command
};

}  // namespace gossipod::app::agent
