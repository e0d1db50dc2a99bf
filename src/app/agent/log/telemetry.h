// Telemetry: sends metrics to statsd and statsite, and dumps them to stderr on request.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <asio/steady_timer.hpp>
#include <functional>
#include <list>
#include <map>
#include <string>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/log/readings.h"
#include "app/os/output.h"

namespace gossipod::app::agent {

class Telemetry {
 public:
  Telemetry(asio::io_context& io, std::function<std::vector<Reading>()> read);

  // Starts the flush timer only if the settings name a sink.
  void start(const Settings& settings);
  // Sends the changes since the previous flush.
  void flush();
  void dump();

  void on_event(const serf::Event& event);
  void on_script(const std::string& command, Duration took);

 private:
  struct Runs {
    std::uint64_t count = 0;
    double milliseconds = 0;
  };

  void flush_periodically();
  [[nodiscard]] std::vector<Reading> readings() const;
  void add_line(std::string name, double value, std::string_view unit);
  void send_batch();

  std::function<std::vector<Reading>()> read_;
  asio::steady_timer timer_;
  std::string host_;
  std::list<OutputQueue> sinks_;
  OutputQueue stderr_;
  std::string batch_;
  std::map<std::string, std::uint64_t> by_name_;  // events and queries
  std::map<std::string, Runs> runs_;              // by command
  std::map<std::string, std::uint64_t> sent_;     // counters, at the last flush
};

}  // namespace gossipod::app::agent
