#include "app/agent/agent.h"

#include <fcntl.h>

#include <algorithm>
#include <csignal>
#include <format>
#include <utility>

#include "app/agent/config/admission.h"
#include "app/agent/config/default_paths.h"
#include "app/agent/log/syslog.h"
#include "app/agent/reload_settings.h"
#include "app/net/on_io.h"
#include "app/net/reload_request.h"
#include "base/option_table.h"

namespace gossipod::app::agent {
namespace {

constexpr int events_per_iteration = 64;

std::string event_title(const serf::Event& event) {
  if (event.kind == serf::Event::Kind::user) return "user-event: " + event.name;
  if (event.kind == serf::Event::Kind::query) return "query: " + event.name;
  return to_string(event.kind);
}

std::string transport_text(const Config& config) {
  const std::string own = options::find("packet_transport")->show(config);
  const std::string others = options::find("accept_transports")->show(config);
  return others.empty() ? own : std::format("{} (also accepts {})", own, others);
}

}  // namespace

Agent::Agent(asio::io_context& io, Console& console, Log& log, FactLog& facts,
             const CommandLine& command_line, const Settings& settings, const NodeSetup& setup,
             Serf& node, DrainInbox& drain_inbox, ServiceDiscovery& discovery,
             const MaintenanceFile& maintenance_file, const Maintenance& maintenance)
    : io_{io},
      console_{console},
      log_{log},
      command_line_{command_line},
      settings_{settings},
      setup_{setup},
      node_{node},
      discovery_{discovery},
      tags_{io,
            node,
            setup.options,
            ServiceDiscovery::tags(settings),
            settings,
            initial_services_tag(settings.services, maintenance)},
      services_{io, log, node, drain_inbox, settings, tags_, maintenance_file, maintenance},
      joiner_{io, node, log, settings},
      unit_{io, node, settings.systemd_join_wait},
      mdns_{io, node, joiner_, log},
      telemetry_{io, [this] { return readings(); }},
      scripts_{io, log, script_hooks()},
      pending_signals_{io, fcntl(signals_.descriptor(), F_DUPFD_CLOEXEC, 0)},
      events_{io, fcntl(node.event_descriptor(), F_DUPFD_CLOEXEC, 0)},
      drain_timer_{io},
      backend_(joiner_, tags_, services_, discovery, scripts_,
               {std::bind_front(&Agent::leave_cluster, this, false), leave_ended_.get_token(),
                [this] { shut_down(); }}) {
  facts.set_listener([this](Fact::Id id, const std::string& message) {
    if (id == Fact::Id::name_in_use && !log_released_) console_.detail(message);
  });
}

// --- Startup

Result<int> Agent::run() {
  if (auto started = start_log(); !started) return started.error();
  if (auto opened = scripts_.open(settings_); !opened) return opened.error();
  const auto addresses =
      discovery_.start(node_, setup_.config, backend_,
                       {[this](const auto& changes) { on_service_changes(changes); },
                        [this](const View& view) {
                          unit_.on_view(view);
                          backend_.on_view(view);
                        }},
                       scripts_.known_instances());
  if (!addresses) return addresses.error();
  telemetry_.start(settings_);
  if (!settings_.discover.empty()) {
    if (auto started = mdns_.start(settings_); !started) return started.error();
  }
  const auto rpc_address = start_rpc();
  if (!rpc_address) return rpc_address.error();
  if (auto stored = TagStore{settings_}.commit(settings_.tags); !stored) return stored.error();
  print_banner(*rpc_address, *addresses);
  services_.configure(settings_.services);
  call_when_readable(pending_signals_, [this] {
    if (const auto signal = signals_.next()) on_signal(*signal);
  });
  watch_events();
  asio::post(io_, [this] { start_joining(); });  // after the records of the node's start
  io_.run();
  return exit_code_;
}

Result<void> Agent::start_log() {
  const auto opened = settings_.enable_syslog ? open_syslog(settings_) : Log::Listener{};
  if (!opened) return opened.error();
  log_output_ = log_.subscribe(Log::Level::trace, [this, syslog = *opened](const Log::Line& line) {
    if (line.level < log_level_) return;
    // A start that fails never releases the log, so warnings before the banner are not held.
    console_.log(line, /*at_once=*/!server_ && line.level >= Log::Level::warn);
    if (syslog) syslog(line);
  });
  log_.info("agent: Serf agent starting");
  return {};
}

Result<std::string> Agent::start_rpc() {
  server_.emplace(io_, node_, setup_.config, backend_, log_, settings_.rpc_auth);
  const auto listen_error = [&](const std::string& key, const Error& error) {
    return settings_.complaint(key, "Error starting RPC listener: " + to_string(error));
  };
  auto address = server_->listen(settings_.rpc_addr);
  if (!address) return listen_error("rpc_addr", address.error());
  if (!settings_.rpc_socket.empty()) {
    const auto socket = server_->listen("unix:" + settings_.rpc_socket);
    if (!socket) return listen_error("rpc_socket", socket.error());
  }
  console_.say("Starting Serf agent RPC...");
  return address;
}

void Agent::print_banner(const std::string& rpc_address,
                         const ServiceDiscovery::Addresses& others) {
  const auto row = [&](std::string_view name, const auto& value) {
    console_.detail(std::format("{:>27}: {}", name, value));
  };
  const auto in_quotes = [](const std::string& text) { return std::format("'{}'", text); };
  const Config& config = setup_.config;
  const Endpoint advertised = node_.node().local_endpoint();
  console_.say("Serf agent running!");
  row("Node name", in_quotes(config.name));
  row("Bind addr",
      in_quotes(
          to_string(config.advertise ? config.bind : Endpoint{config.bind.ip, advertised.port})));
  if (config.advertise) console_.detail("Advertise addr: " + in_quotes(to_string(advertised)));
  row("RPC addr", in_quotes(rpc_address));
  if (!settings_.rpc_socket.empty()) row("RPC socket", in_quotes(settings_.rpc_socket));
  for (const auto& [name, address] : others) row(name, in_quotes(address));
  if (config.packet_transport != PacketTransport::udp || !config.accept_transports.empty())
    row("Transport", transport_text(config));
  row("Encrypted", encrypts_everything(config));
  row("Snapshot", !settings_.snapshot_path.empty());
  row("Profile", settings_.profile);
  row("Message Compression Enabled", config.compression);
  if (!settings_.discover.empty()) row("mDNS cluster", settings_.discover);
}

void Agent::start_joining() {
  if (phase_ != Phase::running) return;
  if (settings_.start_join.empty()) return start_retry_join(std::nullopt);
  console_.say(std::format("Joining cluster...(replay: {})", settings_.replay_on_join));
  joiner_.join(settings_.start_join, [this](const Result<JoinReport>& report) {
    if (phase_ != Phase::running) return;
    if (!report) {
      console_.error("Failed to join " + to_string(report.error()));
      return give_up_joining(report.error());
    }
    console_.detail(
        std::format("Join completed. Synced with {} initial agents", report->contacted()));
    start_retry_join(*report);
  });
}

// Without retry_join, a start_join that reached only this agent is retried instead.
void Agent::start_retry_join(const std::optional<JoinReport>& start_join) {
  const auto on_settled = [this] { discovery_.on_progress(JoinProgress::seeds_settled); };
  if (start_join && Joiner::reached_peer(*start_join)) on_settled();
  Joiner::Retries retries{settings_.retry_join, on_settled,
                          std::bind_front(&Agent::give_up_joining, this)};
  if (retries.seeds.empty() && start_join && !Joiner::reached_peer(*start_join)) {
    retries.seeds = settings_.start_join;
    retries.first = start_join;
  }
  if (!retries.seeds.empty()) joiner_.retry(std::move(retries));
  discovery_.on_progress(JoinProgress::start_join_done);
  scripts_.on_started();
  log_released_ = true;
  console_.release_log();
}

// A seed on this host admits a loopback agent before the agent learns of the other hosts.
void Agent::give_up_joining(const Error& why) {
  if (why.code != Errc::invalid_config) return finish(1);
  exit_code_ = 1;
  leave_cluster(true, [this](const Result<void>&) { finish(1); });
}

// --- Events

void Agent::watch_events() {
  events_.async_wait(asio::posix::descriptor_base::wait_read, [this](std::error_code error) {
    if (error || phase_ >= Phase::draining) return;
    int left = events_per_iteration;
    while (left > 0 && take_event()) --left;
    if (!node_.is_running()) return drain();
    watch_events();
  });
}

bool Agent::take_event() {
  const auto event = node_.next_event();
  if (!event) return false;
  if (event->kind == serf::Event::Kind::name_lost) {
    log_.warn("serf: minority in name conflict resolution, quiting");  // as Serf spells it
    exit_code_ = 1;
    shut_down();
    return true;
  }
  if (event->kind == serf::Event::Kind::state_changed) {  // only for clients that watch state
    if (server_) server_->on_state_changed(event->state);
    return true;
  }
  if (discovery_.take(*event)) return true;
  if (event->kind == serf::Event::Kind::missed) {  // Serf's handlers and clients do not know it
    log_.warn("agent: Missed up to " + std::to_string(event->missed) + " events or queries" +
              (event->from.empty() ? "; raise event_queue_bytes" : " from " + quote(event->from)));
    return true;
  }
  if (setup_.keys_on_event) setup_.keys_on_event(*event);
  log_.info("agent: Received event: " + event_title(*event));
  services_.on_members(event->members);
  telemetry_.on_event(*event);
  scripts_.on_event(*event);
  if (server_) server_->on_event(*event);
  return true;
}

void Agent::on_service_changes(const std::vector<ServiceChange>& changes) {
  if (phase_ >= Phase::draining) return;
  scripts_.on_service_changes(changes);
  if (!server_) return;
  for (const ServiceChange& change : changes) server_->on_service_change(change);
}

Scripts::Hooks Agent::script_hooks() {
  Scripts::Hooks hooks;
  hooks.self = [this] { return serf::Member{.name = settings_.node_name, .tags = tags_.tags()}; };
  hooks.started = [this](const serf::Event& event) {
    discovery_.on_delivered(event, ServiceDiscovery::Receiver::handler);
  };
  hooks.ran = [this](const std::string& command, Duration took) {
    telemetry_.on_script(command, took);
  };
  hooks.idle = [this] {
    if (phase_ == Phase::draining) finish(0);
  };
  hooks.respond = [this](const serf::Event& query, const std::string& response) {
    const auto done = [this, title = event_title(query)](const Result<void>& sent) {
      if (sent) return;
      log_.warn(std::format("agent: Failed to respond to query '{}': {}", title,
                            to_string(sent.error())));
    };
    SerfAsync::respond(node_, query.query, response, {}, on_io<void>(io_, done));
  };
  return hooks;
}

std::vector<Reading> Agent::readings() const {
  if (!node_.is_running()) return {};
  std::vector<Reading> all = readings_of(node_);
  const auto counts = server_ ? server_->counts() : rpc::Server::Counts{};
  all.push_back({"agent.ipc.accept", Reading::Kind::counter, counts.accepted});
  all.push_back({"agent.ipc.command", Reading::Kind::counter, counts.commands});
  return all;
}

// --- Signals

void Agent::on_signal(const signalfd_siginfo& signal) {
  switch (signal.ssi_signo) {
    case SIGCHLD:
      return scripts_.reap();
    case SIGUSR1:
      return telemetry_.dump();
    case SIGHUP:
      console_.say("Caught signal: hangup");
      return answer_reload(signal, reload());
    case SIGINT:
      console_.say("Caught signal: interrupt");
      return on_stop_signal(!settings_.skip_leave_on_interrupt);
    default:
      console_.say("Caught signal: terminated");
      return on_stop_signal(settings_.leave_on_terminate);
  }
}

void Agent::on_stop_signal(bool graceful) {
  // The waiting events run after the restart. Without a snapshot, the agent may not return.
  if (settings_.has_snapshot() && scripts_.stores_events()) scripts_.suspend();
  if (stop_requests_.on_signal() == StopRequests::Kind::force || !graceful) return finish(1);
  if (phase_ != Phase::running) return;
  console_.say("Gracefully shutting down agent...");
  leave_cluster(true, [this](const Result<void>&) { shut_down(); });
}

Result<void> Agent::reload() {
  if (phase_ != Phase::running) return Error{Errc::busy, "", "the agent is shutting down"};
  console_.say("Reloading configuration...");
  unit_.on_reloading();
  const auto fresh = reload_settings(command_line_, settings_, setup_);
  Result<void> applied = fresh ? apply(*fresh) : fresh.error();
  if (!applied) {
    for (const std::string& line : problem_lines(applied.error())) console_.error(line);
    console_.error("Failed to reload configs");
  }
  unit_.on_reloaded(applied.has_value());
  return applied;
}

// Changes nothing if it fails.
Result<void> Agent::apply(const Settings& fresh) {
  // Tags and services change together, because either may need the room that the other gives up.
  const StoredTags next = tags_.reconfigured(fresh.tags);
  auto accepted =
      check_services_fit(fresh.services, services_.maintenance(), next.tags, tags_.protocol());
  if (accepted && next.configured != tags_.configured())
    accepted = tags_.store(next, longest_services_tag(fresh.services, services_.maintenance()));
  if (!accepted) return accepted;
  for (const std::string& note : fresh.notes) console_.warn(note);
  log_level_ = *parse_level(fresh.log_level);
  scripts_.configure(fresh);
  services_.configure(fresh.services);  // also gossips the tags
  return {};
}

// --- Shutdown

void Agent::begin_stopping() {
  if (phase_ != Phase::running) return;
  phase_ = Phase::leaving;
  discovery_.on_leaving();
  unit_.on_stopping();
  services_.stop();
  scripts_.allow_takeover();
  joiner_.stop_retrying();
  mdns_.stop();
}

void Agent::leave_cluster(bool for_restart, SerfAsync::Done<void> done) {
  if (phase_ == Phase::running) {
    call_after(leave_timer_, setup_.options.leave_timeout(),
               [this] { leave_timeout_.request_stop(); });
  }
  begin_stopping();
  log_.info("agent: requesting graceful leave from Serf");
  const auto on_left = on_io<void>(io_, [this, done = std::move(done)](const Result<void>& left) {
    if (left) return done(left);
    Error error = left.error();
    if (error.code == Errc::cancelled) error.code = Errc::timed_out;
    log_.warn("agent: error leaving: " + to_string(error));
    done(error);
  });
  const auto begin = for_restart ? SerfAsync::leave_for_restart : SerfAsync::leave;
  begin(node_, leave_timeout_.get_token(),
        [ended = leave_ended_, on_left](const Result<void>& left) mutable {
          ended.request_stop();
          on_left(left);
        });
}

void Agent::shut_down() {
  asio::post(io_, [this] {
    if (!server_ || !server_->has_leave_client()) drain();
  });
}

void Agent::stop_node() {
  begin_stopping();
  log_.info("agent: requesting serf shutdown");
  telemetry_.flush();
  node_.stop();
}

// Waits for the running handlers and, unless they are suspended, for the queued ones.
void Agent::drain() {
  if (phase_ >= Phase::draining) return;
  const auto lock = lock_snapshot(settings_);
  stop_node();
  phase_ = Phase::draining;
  while (take_event()) continue;
  if (scripts_.idle()) return finish(0);
  server_.reset();  // a new agent may need the ports
  discovery_.stop();
  call_after(drain_timer_, settings_.script_stop_timeout, [this] { finish(0); });
}

// The node has stopped. The events that it still holds may be known to no other member.
void Agent::abandon_scripts() {
  scripts_.suspend();
  while (const auto event = node_.next_event()) scripts_.on_event(*event);
  scripts_.abandon();
}

void Agent::finish(int exit_code) {
  if (phase_ == Phase::finished) return;
  const auto lock = phase_ < Phase::draining ? lock_snapshot(settings_) : runtime::Fd{};
  if (phase_ < Phase::draining) stop_node();
  phase_ = Phase::finished;
  exit_code_ = std::max(exit_code_, exit_code);
  abandon_scripts();
  telemetry_.flush();
  asio::post(io_, [this] {  // after the node's last log lines
    log_.info("agent: shutdown complete");
    io_.stop();
  });
}

}  // namespace gossipod::app::agent
