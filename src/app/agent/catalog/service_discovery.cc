#include "app/agent/catalog/service_discovery.h"

#include <gossipod/version.h>
#include <pthread.h>

#include <asio/executor_work_guard.hpp>
#include <format>
#include <optional>
#include <thread>

#include "app/agent/api/router.h"
#include "app/agent/catalog/dispatcher.h"
#include "app/agent/catalog/service_json.h"
#include "app/agent/config/problems.h"
#include "app/agent/diagnostics/explainer.h"
#include "app/agent/diagnostics/reach_tester.h"
#include "app/agent/dns/server.h"

namespace gossipod::app::agent {
namespace {

// Uses microseconds because a restart can take less than a second.
std::string process_id(WallTime started) {
  return std::format("{:x}", started.time_since_epoch() / std::chrono::microseconds{1});
}

// The objects that run on the discovery thread.
struct Services {
  Services(Context& context, NoticeQueue& notices, const ServiceDiscovery::Listeners& listeners)
      : events{process_id(context.started), context.delays.http},
        dispatcher{context, notices, events, listeners},
        explainer{context},
        reach{context},
        dns{context.io, context.directory,
            [&context](const std::string& message) { context.warn("agent.dns: " + message); }},
        router{context, events, explainer, reach, dns} {}

  Result<ServiceDiscovery::Addresses> listen(const Settings& settings) {
    if (const auto checked = TargetFile::check(settings); !checked) return checked.error();
    const auto by_http = router.start();
    if (!by_http) return by_http.error();
    const auto by_dns = dns.start(settings);
    if (!by_dns) return by_dns.error();
    ServiceDiscovery::Addresses all;
    for (const std::string& address : *by_http) all.emplace_back("HTTP addr", address);
    for (const std::string& address : *by_dns) all.emplace_back("DNS addr", address);
    return all;
  }

  EventLog events;
  Dispatcher dispatcher;
  Explainer explainer;
  ReachTester reach;
  dns::Server dns;
  api::Router router;
};

}  // namespace

struct ServiceDiscovery::State final : EventHandler {
  State(asio::io_context& main_io, Log& main_log, const Settings& all_settings)
      : agent_io{main_io}, log{main_log}, settings{all_settings} {}

  void on_event(const Event& event) override { services->dispatcher.on_event(event, event_time); }
  void post(std::function<void()> call) { asio::post(io, std::move(call)); }

  // Reports to the event streams how many user events did not reach them.
  void report_missed() {
    Event notice;
    notice.kind = Event::Kind::missed;
    notice.missed = missed_events.exchange(0);
    if (notice.missed > 0) services->dispatcher.on_event(notice, std::chrono::steady_clock::now());
  }

  asio::io_context& agent_io;
  Log& log;
  const Settings& settings;
  asio::io_context io{1};
  std::shared_ptr<NoticeQueue> notices;
  std::shared_ptr<MemberMonitor> monitor;
  Listeners listeners;
  std::unique_ptr<Context> context;
  std::optional<Services> services;
  EventLog::Time event_time;
  std::atomic<std::size_t> waiting_events = 0;
  std::atomic<std::size_t> waiting_queries = 0;
  std::atomic<std::uint64_t> missed_events = 0;
  std::thread thread;
};

ServiceDiscovery::ServiceDiscovery(asio::io_context& io, Log& log, const Settings& settings,
                                   Parts& parts)
    : state_{std::make_unique<State>(io, log, settings)} {
  State& s = *state_;
  s.notices = std::make_shared<NoticeQueue>(
      parts.observer, [&s] { s.post([&s] { s.services->dispatcher.take_notices(); }); });
  s.monitor = std::make_shared<MemberMonitor>(s.notices);
  parts.observer = s.monitor;
  parts.handler = std::shared_ptr<EventHandler>{&s, [](EventHandler*) {}};
  parts.executor = [&s](std::function<void()> task) {
    s.post([&s, task = std::move(task), now = std::chrono::steady_clock::now()] {
      s.event_time = now;
      task();
    });
  };
}

ServiceDiscovery::~ServiceDiscovery() { stop(); }

Result<void> ServiceDiscovery::check(const Settings& settings) {
  Problems problems;
  for (const auto check : {&TargetFile::check, &api::Router::check, &dns::Server::check})
    problems.check(check(settings));
  return problems.result();
}

serf::Tags ServiceDiscovery::tags(const Settings& settings) {
  if (first_interface(settings).empty()) return {};
  return {{std::string{version_tag}, GOSSIPOD_VERSION_TEXT}};
}

Result<ServiceDiscovery::Addresses> ServiceDiscovery::start(
    const Serf& node, const Config& config, rpc::Backend& backend, Listeners listeners,
    const std::vector<ServiceChange>& earlier) {
  State& s = *state_;
  s.listeners = std::move(listeners);
  // NOLINTNEXTLINE(modernize-make-unique): an aggregate
  s.context.reset(
      new Context{s.io, s.agent_io, s.settings, config, node, *s.monitor, backend, s.log});
  auto addresses = s.services.emplace(*s.context, *s.notices, s.listeners).listen(s.settings);
  s.services->dispatcher.expect(earlier);
  // Start the thread even after an error: a stopping node waits until its events are consumed.
  s.thread = std::thread{[&s] {
    ::pthread_setname_np(::pthread_self(), "discovery");
    const auto work = asio::make_work_guard(s.io);
    s.io.run();
  }};
  return addresses;
}

void ServiceDiscovery::stop() {
  State& s = *state_;
  if (!s.thread.joinable()) return;
  s.post([&s] { s.io.stop(); });  // after the responses already queued
  s.thread.join();
  s.services.reset();
}

void ServiceDiscovery::on_progress(JoinProgress progress) {
  state_->post([&s = *state_, progress] { s.services->dispatcher.on_progress(progress); });
}

void ServiceDiscovery::on_leaving() { state_->context->leaving = true; }

bool ServiceDiscovery::take(const serf::Event& event) {
  constexpr std::size_t waiting_max = 4096;
  State& s = *state_;
  const bool is_reach = event.kind == serf::Event::Kind::query && event.name == reach_query &&
                        !first_interface(s.settings).empty();
  const bool streamed = event.kind == serf::Event::Kind::user && !s.settings.http_addr.empty();
  // The tester answers one query per interval, so it would ignore those above the limit anyway.
  if (is_reach && s.waiting_queries < waiting_max) {
    ++s.waiting_queries;
    s.post([&s, event, taken = std::chrono::steady_clock::now()] {
      --s.waiting_queries;
      if (std::chrono::steady_clock::now() - taken <= event.remaining)
        s.services->reach.on_query(event);
    });
  } else if (streamed && s.waiting_events < waiting_max) {
    ++s.waiting_events;
    s.post([&s, event] {
      --s.waiting_events;
      s.services->dispatcher.on_user_event(event);
      s.report_missed();
    });
  } else if (streamed) {
    ++s.missed_events;
  } else if (event.kind == serf::Event::Kind::missed && event.from.empty()) {
    s.missed_events += event.missed;  // the node's own handler gets the other notices
    s.post([&s] { s.report_missed(); });
  }
  return is_reach;
}

void ServiceDiscovery::on_delivered(const serf::Event& event, Receiver to) {
  EventDelays& delays = state_->context->delays;
  (to == Receiver::handler ? delays.handler : delays.rpc)
      .observe(std::chrono::steady_clock::now() - state_->notices->steady_time(event.at));
}

void ServiceDiscovery::services(const std::string& name, bool all,
                                const SerfAsync::Done<std::string>& done) {
  ServiceSelection selection{.all = all};
  if (!name.empty()) selection.names.push_back(name);
  state_->post([&s = *state_, selection, done] {
    done(service_page(s.context->catalog, selection, s.services->events.last_id(),
                      s.context->directory.view())
             .json);
  });
}

void ServiceDiscovery::explain(const std::string& member,
                               const SerfAsync::Done<std::string>& done) {
  state_->post([&s = *state_, member, done] {
    s.services->explainer.explain(member, [done](const Result<Json>& json) {
      json ? done(json_line(*json)) : done(json.error());
    });
  });
}

void ServiceDiscovery::reach(const std::vector<std::string>& members,
                             const SerfAsync::Done<std::string>& done) {
  state_->post([&s = *state_, members, done] {
    s.services->reach.test(members, {.on_done = [done](const Result<ReachTable>& table) {
                             table ? done(json_line(reach_json(*table))) : done(table.error());
                           }});
  });
}

}  // namespace gossipod::app::agent
