#include "app/agent/catalog/outlets.h"

#include <fmt/format.h>
#include <gossipod/version.h>
#include <pthread.h>

#include <asio/executor_work_guard.hpp>
#include <optional>
#include <thread>

#include "app/agent/api/router.h"
#include "app/agent/catalog/feed.h"
#include "app/agent/diagnostics/explainer.h"
#include "app/agent/diagnostics/reach.h"
#include "app/agent/dns/server.h"

namespace gossipod::app::agent {
namespace {

Result<void> check_numbers(const Settings& settings) {
  const auto refusal = [&](const std::string& key, std::string_view right) {
    return settings.complaint(key, fmt::format("Invalid {}: it must be {}", key, right));
  };
  if (settings.sd_port < 0 || settings.sd_port > UINT16_MAX)
    return refusal("sd_port", "from 1 to 65535");
  if (settings.ready_members < 1) return refusal("ready_members", "1 or more");
  if (settings.blind_max < Duration{} || settings.blind_max > std::chrono::hours{24})
    return refusal("blind_max", "from 0s to 24h");
  return {};
}

// In microseconds: a restart takes less than a second.
std::string process_id(WallTime started) {
  return fmt::format("{:x}", started.time_since_epoch() / std::chrono::microseconds{1});
}

// What runs on the thread.
struct Services {
  Services(Context& context, Inbox& inbox)
      : events{process_id(context.started), context.delays.http},
        feed{context, inbox, events},
        explainer{context},
        reach{context},
        dns{context.io, context.directory,
            [&context](const std::string& message) { context.warn("agent.dns: " + message); }},
        router{context, events, explainer, reach, dns} {}

  Result<Outlets::Addresses> listen(const Settings& settings) {
    if (const auto checked = check_numbers(settings); !checked) return checked.error();
    if (const auto checked = TargetFile::check(settings); !checked) return checked.error();
    const auto by_http = router.start();
    if (!by_http) return by_http.error();
    const auto by_dns = dns.start(settings);
    if (!by_dns) return by_dns.error();
    Outlets::Addresses all;
    for (const std::string& address : *by_http) all.emplace_back("HTTP addr", address);
    for (const std::string& address : *by_dns) all.emplace_back("DNS addr", address);
    return all;
  }

  EventLog events;
  Feed feed;
  Explainer explainer;
  Reach reach;
  dns::Server dns;
  api::Router router;
};

}  // namespace

struct Outlets::State final : EventHandler {
  State(asio::io_context& agents, Log& lines, const Settings& chosen)
      : agent_io{agents}, log{lines}, settings{chosen} {}

  void on_event(const Event& event) override { services->feed.on_event(event, turn_ended); }
  void post(std::function<void()> call) { asio::post(io, std::move(call)); }

  asio::io_context& agent_io;
  Log& log;
  const Settings& settings;
  asio::io_context io{1};
  std::shared_ptr<Inbox> inbox;
  std::shared_ptr<MemberMonitor> monitor;
  std::unique_ptr<Context> context;
  std::optional<Services> services;
  EventLog::Time turn_ended;
  std::atomic<std::size_t> waiting_events = 0;
  std::thread thread;
};

Outlets::Outlets(asio::io_context& io, Log& log, const Settings& settings, Parts& parts)
    : state_{std::make_unique<State>(io, log, settings)} {
  State& s = *state_;
  s.inbox = std::make_shared<Inbox>(parts.observer,
                                    [&s] { s.post([&s] { s.services->feed.take_notices(); }); });
  s.monitor = std::make_shared<MemberMonitor>(s.inbox);
  parts.observer = s.monitor;
  parts.handler = std::shared_ptr<EventHandler>{&s, [](EventHandler*) {}};
  parts.executor = [&s](std::function<void()> task) {
    s.post([&s, task = std::move(task), now = std::chrono::steady_clock::now()] {
      s.turn_ended = now;
      task();
    });
  };
}

Outlets::~Outlets() { stop(); }

serf::Tags Outlets::tags(const Settings& settings) {
  if (first_outlet(settings).empty()) return {};
  return {{std::string{version_tag}, GOSSIPOD_VERSION_TEXT}};
}

Result<Outlets::Addresses> Outlets::start(const Serf& node, const Config& config,
                                          rpc::Backend& backend) {
  State& s = *state_;
  // NOLINTNEXTLINE(modernize-make-unique): an aggregate
  s.context.reset(
      new Context{s.io, s.agent_io, s.settings, config, node, *s.monitor, backend, s.log});
  auto addresses = s.services.emplace(*s.context, *s.inbox).listen(s.settings);
  // Also after an error: a node that stops waits until its events are taken.
  s.thread = std::thread{[&s] {
    ::pthread_setname_np(::pthread_self(), "outlets");
    const auto work = asio::make_work_guard(s.io);
    s.io.run();
  }};
  return addresses;
}

void Outlets::stop() {
  State& s = *state_;
  if (!s.thread.joinable()) return;
  s.post([&s] { s.io.stop(); });  // behind the last answers
  s.thread.join();
  s.services.reset();
}

void Outlets::on_joined() {
  state_->post([&s = *state_] { s.services->feed.on_joined(); });
}

void Outlets::on_leaving() { state_->context->leaving = true; }

bool Outlets::take(const serf::Event& event) {
  constexpr std::size_t waiting_max = 4096;
  State& s = *state_;
  const bool ours = event.kind == serf::Event::Kind::query && event.name == reach_query &&
                    !first_outlet(s.settings).empty();
  const bool streamed = event.kind == serf::Event::Kind::user && !s.settings.http_addr.empty();
  if ((ours || streamed) && s.waiting_events < waiting_max) {
    ++s.waiting_events;
    s.post([&s, event, ours] {
      --s.waiting_events;
      ours ? s.services->reach.on_query(event) : s.services->feed.on_user_event(event);
    });
  }
  return ours;
}

void Outlets::on_handed_over(const serf::Event& event, Receiver to) {
  EventDelays& delays = state_->context->delays;
  (to == Receiver::handler ? delays.handler : delays.rpc)
      .observe(std::chrono::steady_clock::now() - state_->inbox->steady_time(event.at));
}

void Outlets::explain(const std::string& member, const SerfAsync::Done<std::string>& done) {
  state_->post([&s = *state_, member, done] {
    s.services->explainer.explain(member, [done](const Result<Json>& json) {
      json ? done(json_line(*json)) : done(json.error());
    });
  });
}

void Outlets::reach(const std::vector<std::string>& members,
                    const SerfAsync::Done<std::string>& done) {
  state_->post([&s = *state_, members, done] {
    s.services->reach.test(members, {.on_done = [done](const Result<ReachTable>& table) {
                             table ? done(json_line(reach_json(*table))) : done(table.error());
                           }});
  });
}

}  // namespace gossipod::app::agent
