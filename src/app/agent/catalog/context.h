// Context: state shared by all service discovery interfaces.
//
// Threads: use on `io`'s thread. Blocking node calls, the backend and the log need `agent_io`'s.
#pragma once

#include <gossipod/member_monitor.h>
#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <atomic>
#include <functional>
#include <string>
#include <utility>

#include "app/agent/catalog/directory.h"
#include "app/agent/catalog/service_catalog.h"
#include "app/agent/config/settings.h"
#include "app/agent/diagnostics/recorder.h"
#include "app/agent/rpc/server.h"

namespace gossipod::app::agent {

struct EventDelays {
  static Histogram buckets() {
    using Ms = std::chrono::milliseconds;
    return {Ms{1}, Ms{5}, Ms{25}, Ms{100}, Ms{500}, Ms{1000}, Ms{5000}, Ms{30'000}};
  }
  Histogram handler = buckets();
  Histogram rpc = buckets();
  Histogram http = buckets();
};

struct Context {
  asio::io_context& io;
  asio::io_context& agent_io;
  const Settings& settings;
  const Config& config;
  const Serf& node;
  const MemberMonitor& monitor;
  rpc::Backend& backend;
  Log& log;

  const WallTime started = std::chrono::system_clock::now();
  Directory directory{};
  ServiceCatalog catalog{{settings.dns_service_tag, settings.dns_port_tag}};
  Recorder recorder{};
  EventDelays delays{};
  std::atomic<bool> leaving = false;

  void on_agent(std::function<void()> call) const { asio::post(agent_io, std::move(call)); }
  void warn(std::string message) const {
    on_agent([&to = log, message = std::move(message)] { to.warn(message); });
  }
};

[[nodiscard]] inline Error unknown_member(const std::string& name) {
  return {Errc::unknown_member, "", "unknown member \"" + name + "\""};
}

}  // namespace gossipod::app::agent
