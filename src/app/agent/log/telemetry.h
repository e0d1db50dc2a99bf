// Telemetry: metrics for statsd and statsite, and on stderr when they are asked for.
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
#include "app/os/writer.h"

namespace gossipod::app::agent {

class Telemetry {
 public:
  Telemetry(asio::io_context& io, std::function<std::vector<Reading>()> read);

  // Without an address in the settings no timer runs.
  Result<void> start(const Settings& settings);
  // Sends what has happened since the last time.
  void flush();
  void dump();

  void on_event(const serf::Event& event);
  void on_script(const std::string& command, Duration took);

 private:
  struct Runs {
    std::uint64_t count = 0;
    double milliseconds = 0;
  };

  void keep_flushing();
  [[nodiscard]] std::vector<Reading> readings() const;
  void add_line(std::string name, double value, std::string_view unit);
  void send_batch();

  std::function<std::vector<Reading>()> read_;
  asio::steady_timer timer_;
  std::string host_;
  std::list<Writer> sinks_;
  Writer stderr_;
  std::string batch_;
  std::map<std::string, std::uint64_t> by_name_;  // events and queries
  std::map<std::string, Runs> runs_;              // by command
  std::map<std::string, std::uint64_t> sent_;     // counters, at the last flush
};

}  // namespace gossipod::app::agent
