// Scripts: runs the event handlers. Each command has a queue, so it sees its events in order and
// one at a time, and delays no other command.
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
  };

  Scripts(asio::io_context& io, Log& log, Hooks hooks);

  // For the events to come; those that wait keep their scripts.
  void configure(const Settings& settings);
  [[nodiscard]] const std::vector<EventScript>& configured() const { return scripts_; }

  void on_event(const serf::Event& event);
  void reap();  // after a SIGCHLD
  [[nodiscard]] bool idle() const { return queues_.empty(); }
  // Kills what runs and drops what waits, with a line for each command.
  void abandon();

 private:
  class Queue;
  void forget_idle();

  asio::io_context& io_;
  Log& log_;
  Hooks hooks_;
  std::vector<EventScript> scripts_;
  Duration timeout_{};
  std::map<std::string, std::shared_ptr<Queue>> queues_;  // by command, while it has work
};

}  // namespace gossipod::app::agent
