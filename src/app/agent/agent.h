// Agent: runs a Serf node and its supporting services, from the banner to the exit code.
//
// Threads: the io_context's. The protocol and the HTTP and DNS interfaces have their own.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/steady_timer.hpp>
#include <optional>

#include "app/agent/catalog/service_discovery.h"
#include "app/agent/client_backend.h"
#include "app/agent/config/command_line.h"
#include "app/agent/config/node_setup.h"
#include "app/agent/joiner.h"
#include "app/agent/log/console.h"
#include "app/agent/log/fact_log.h"
#include "app/agent/log/telemetry.h"
#include "app/agent/mdns/discovery.h"
#include "app/agent/rpc/server.h"
#include "app/agent/scripts/scripts.h"
#include "app/agent/services/local_services.h"
#include "app/agent/tag_keeper.h"
#include "app/agent/unit_status.h"
#include "app/os/signals.h"

namespace gossipod::app::agent {

class Agent {
 public:
  // Borrows the arguments up to `discovery`. The io_context must not run after this object is
  // destroyed.
  Agent(asio::io_context& io, Console& console, Log& log, FactLog& facts,
        const CommandLine& command_line, const Settings& settings, const NodeSetup& setup,
        Serf& node, DrainInbox& drain_inbox, ServiceDiscovery& discovery,
        const MaintenanceFile& maintenance_file, const Maintenance& maintenance);
  ~Agent() {
    node_.stop();
    if (phase_ == Phase::running && scripts_.stores_events()) abandon_scripts();  // startup failed
    discovery_.stop();
  }

  // Returns the exit code, or the error that prevented startup.
  Result<int> run();

 private:
  enum class Phase : std::uint8_t { running, leaving, draining, finished };

  Result<void> start_log();
  Result<std::string> start_rpc();
  void print_banner(const std::string& rpc_address, const ServiceDiscovery::Addresses& others);
  void start_joining();
  void start_retry_join(const std::optional<JoinReport>& start_join);
  void give_up_joining(const Error& why);

  void watch_events();
  bool take_event();
  void on_service_changes(const std::vector<ServiceChange>& changes);
  Scripts::Hooks script_hooks();
  [[nodiscard]] std::vector<Reading> readings() const;

  void on_signal(const signalfd_siginfo& signal);
  void on_stop_signal(bool graceful);
  Result<void> reload();
  Result<void> apply(const Settings& fresh);

  void begin_stopping();
  void leave_cluster(bool for_restart, SerfAsync::Done<void> done);
  void shut_down();
  void stop_node();
  void drain();
  void abandon_scripts();
  void finish(int exit_code);

  asio::io_context& io_;
  Console& console_;
  Log& log_;
  const CommandLine& command_line_;
  const Settings& settings_;  // the values at startup
  const NodeSetup& setup_;
  Serf& node_;
  ServiceDiscovery& discovery_;

  Phase phase_ = Phase::running;
  Log::Level log_level_ = *parse_level(settings_.log_level);
  bool log_released_ = false;
  int exit_code_ = 0;
  StopRequests stop_requests_;

  Log::Subscription log_output_;
  TagKeeper tags_;
  LocalServices services_;
  Joiner joiner_;
  UnitStatus unit_;
  MdnsDiscovery mdns_;
  Telemetry telemetry_;
  Scripts scripts_;
  Signals signals_{Signals::Set::daemon};
  asio::posix::stream_descriptor pending_signals_;
  asio::posix::stream_descriptor events_;
  asio::steady_timer drain_timer_;
  asio::steady_timer leave_timer_{io_};
  std::stop_source leave_timeout_;
  std::stop_source leave_ended_;
  ClientBackend backend_;
  std::optional<rpc::Server> server_;
};

}  // namespace gossipod::app::agent
