#include "app/agent/services/local_services.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <ctime>
#include <optional>
#include <utility>

#include "app/agent/config/service_config.h"
#include "app/checks/flap_damper.h"
#include "app/checks/health_watch.h"
#include "app/net/on_io.h"
#include "app/text/event_json.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

std::string service_title(const ServiceDefinition& service) {
  return service.port == 0 ? service.name : fmt::format("{}:{}", service.name, service.port);
}

std::string for_log(std::string_view text) {
  constexpr std::size_t bytes_max = 200;
  return escaped(trimmed(text).substr(0, bytes_max));
}

Json drain_json(const Drain* drain) {
  return drain == nullptr ? Json{} : Json{{"reason", drain->reason}, {"since", drain->since}};
}

Json named_drain_json(const Drain& drain) {
  return {{"name", drain.service},
          {"port", drain.port.value_or(0) == 0 ? Json{} : Json(*drain.port)},
          {"maintenance", drain_json(&drain)}};
}

Error unknown_service(std::string_view target, Definitions own, Definitions tied,
                      const std::vector<std::string>& untied) {
  constexpr std::size_t shown_bytes_max = 80;
  std::string known;
  for (const auto& [services, label] : {std::pair{own, "id"}, {tied, "member"}}) {
    for (const ServiceDefinition& service : services) {
      known += (known.empty() ? "it has " : ", ") + service_title(service);
      if (!service.id.empty()) known += fmt::format(" ({} {})", label, service.id);
    }
  }
  const std::string remedy = untied.empty() ? "To drain the host and its role, omit the service"
                                            : fmt::format(
                                                  "These members at its address match, but are not "
                                                  "tied to it with 'gossipod run --agent': {}",
                                                  fmt::join(untied, ", "));
  return {Errc::unknown_member, "",
          escaped(fmt::format("this agent has no service '{}'; {}. {}",
                              target.substr(0, shown_bytes_max),
                              known.empty() ? "it defines none" : known, remedy))};
}

}  // namespace

struct LocalServices::Check {
  NamedCheck named;
  ServiceHealth health = ServiceHealth::starting;
  std::string output;
  std::optional<double> checked;  // Unix time
  std::optional<HealthWatch> watch;

  void on_result(ServiceHealth verdict, CheckResult result) {
    health = verdict;
    output = std::move(result.output);
    checked = epoch_seconds(std::chrono::system_clock::now());
  }
};

struct LocalServices::Instance {
  explicit Instance(asio::io_context& io) : hold_timer{io} {}

  // The failing check, else one that has yet to pass, else null.
  [[nodiscard]] const Check* worst_check() const {
    const Check* worst = nullptr;
    for (const auto& check : checks) {
      if (check->health == ServiceHealth::failing) return check.get();
      if (check->health == ServiceHealth::starting) worst = check.get();
    }
    return worst;
  }

  ServiceDefinition definition;
  std::vector<std::unique_ptr<Check>> checks;
  ServiceHealth health = ServiceHealth::starting;  // as advertised, apart from maintenance
  bool held = false;                               // the checks pass, but it has been flapping
  FlapDamper damper;
  asio::steady_timer hold_timer;
};

LocalServices::LocalServices(asio::io_context& io, Log& log, const Serf& node,
                             const Settings& settings, TagKeeper& tags, MaintenanceFile file,
                             Maintenance maintenance)
    : io_{io},
      log_{log},
      node_{node},
      tags_{tags},
      file_{std::move(file)},
      maintenance_{std::move(maintenance)},
      neighbours_{io, node, settings, maintenance_},
      checks_ready_{io, fcntl(checks_.poller().descriptor(), F_DUPFD_CLOEXEC, 0)} {
  run_checks();
}

LocalServices::~LocalServices() = default;

void LocalServices::configure(std::vector<ServiceDefinition> definitions) {
  if (stopped_) return;
  definitions_ = std::move(definitions);
  follow_drains();
  const auto earlier = std::exchange(instances_, {});
  for (const ServiceDefinition& definition : definitions_) {
    const auto same = std::ranges::find_if(earlier, [&](const auto& instance) {
      return instance->definition.name == definition.name &&
             instance->definition.port == definition.port &&
             instance->definition.address == definition.address;
    });
    const auto instance = same != earlier.end() ? *same : std::make_shared<Instance>(io_);
    instance->definition = definition;
    auto running = std::exchange(instance->checks, {});
    for (const NamedCheck& named : definition.checks) {
      const auto kept = std::ranges::find_if(
          running, [&](const auto& check) { return check && check->named == named; });
      instance->checks.push_back(kept != running.end() ? std::move(*kept)
                                                       : start_check(named, instance));
    }
    update_health(instance);
    instances_.push_back(instance);
    if (const Drain* drain = maintenance_.own.of(definition)) {
      log_.warn(fmt::format("agent: Service '{}' is in maintenance: '{}'",
                            service_title(definition), for_log(drain->reason)));
    }
  }
  if (const Drain* drain = maintenance_.of_host())
    log_.warn(fmt::format("agent: The host is in maintenance: '{}'", for_log(drain->reason)));
  advertise();
}

void LocalServices::follow_drains() {
  const Maintenance before = maintenance_;
  maintenance_.own.follow(definitions_);
  // If this write fails, the next start follows the ids again.
  if (maintenance_ != before) static_cast<void>(file_.write(maintenance_));
  for (const Drain& drain : maintenance_.own.drains) {
    if (drain.matches_any(definitions_)) continue;
    log_.warn(
        fmt::format("agent: The drain of '{}' matches no service; only a service with an id keeps "
                    "its drain when its name or port changes",
                    service_title({.name = drain.service, .port = drain.port.value_or(0)})));
  }
}

void LocalServices::run_checks() {
  checks_ready_.async_wait(asio::posix::descriptor_base::wait_read, [this](std::error_code error) {
    if (error) return;
    checks_.poller().run_ready();
    run_checks();
  });
}

std::unique_ptr<LocalServices::Check> LocalServices::start_check(
    const NamedCheck& named, const std::shared_ptr<Instance>& instance) {
  auto check = std::make_unique<Check>();
  check->named = named;
  check->health = instance->health;  // a reload changes no health by itself
  check->watch.emplace(checks_, named.definition, HealthWatch::Options{.initial = check->health},
                       [this, &state = *check, owner = std::weak_ptr{instance}](
                           ServiceHealth health, const CheckResult& result) {
                         state.on_result(health, result);
                         on_health(owner.lock());
                       });
  return check;
}

void LocalServices::on_health(const std::shared_ptr<Instance>& instance) {
  if (instance && !stopped_ && update_health(instance)) advertise();
}

// Returns true if the health changed.
bool LocalServices::update_health(const std::shared_ptr<Instance>& instance) {
  const TimePoint now{std::chrono::steady_clock::now().time_since_epoch()};
  const std::string title = service_title(instance->definition);
  const Check* worst = instance->worst_check();
  const ServiceHealth health = worst == nullptr ? ServiceHealth::passing : worst->health;
  if (now >= instance->damper.hold_until()) {
    instance->held = false;
  } else if (health != ServiceHealth::failing) {
    if (std::exchange(instance->held, true)) return false;
    const auto wait = instance->damper.hold_until() - now;
    log_.warn(fmt::format("agent: Service '{}' is flapping, and stays unlisted for {} s", title,
                          std::chrono::ceil<std::chrono::seconds>(wait).count()));
    call_after(instance->hold_timer, wait,
               [this, weak = std::weak_ptr{instance}] { on_health(weak.lock()); });
    return false;
  }
  if (health == instance->health) return false;
  if (instance->health == ServiceHealth::passing) instance->damper.on_failure(now);
  instance->health = health;
  if (worst == nullptr) {
    log_.info(fmt::format("agent: Service '{}' is passing", title));
  } else {
    log_.warn(fmt::format("agent: Service '{}' is {}: check '{}': {}", title, health_name(health),
                          for_log(worst->named.name), for_log(worst->output)));
  }
  return true;
}

ServiceHealth LocalServices::health_of(const Instance& instance) const {
  return maintenance_.own.of(instance.definition) != nullptr ? ServiceHealth::maintenance
                                                             : instance.health;
}

void LocalServices::advertise(SerfAsync::Done<void> done) {
  std::vector<Service> services;
  services.reserve(instances_.size());
  for (const auto& instance : instances_)
    services.push_back(instance->definition.advertised(health_of(*instance)));
  // Files often repeat the host's own address. Without it, earlier releases list the service too.
  clear_own_address(services, node_.node().local_endpoint());
  tags_.set_services(service_tags(std::move(services), maintenance_),
                     longest_service_tags(definitions_, maintenance_), std::move(done));
}

void LocalServices::maintain(const rpc::MaintenanceChange& change, SerfAsync::Done<void> done) {
  if (const auto stored = store(change); !stored) return on_io(io_, std::move(done))(stored);
  log_.info(
      fmt::format("agent: Maintenance {} for {}{}", change.enable ? "enabled" : "disabled",
                  change.service.empty() ? "the host" : "service '" + for_log(change.service) + "'",
                  change.reason.empty() ? "" : ": '" + for_log(change.reason) + "'"));
  advertise([this, done = std::move(done)](const Result<void>& gossiped) {
    if (!gossiped) return done(gossiped);
    neighbours_.await_tied(Poller::after(std::chrono::seconds{3}), done);
  });
}

Result<void> LocalServices::store(const rpc::MaintenanceChange& change) {
  constexpr std::size_t reason_bytes_max = 1024;
  if (stopped_) return Error{Errc::busy, "", "the agent is shutting down"};
  if (change.enable && change.reason.size() > reason_bytes_max) {
    return Error{Errc::too_large, "",
                 fmt::format("the reason is longer than {} bytes", reason_bytes_max)};
  }
  const auto apply = [&](DrainList& list, Definitions services) {
    return change.enable ? list.enable(change.service, change.reason, std::time(nullptr), services)
                         : list.disable(change.service, services);
  };
  Maintenance next = maintenance_;
  const bool is_own = apply(next.own, definitions_);
  next.own.follow(definitions_);
  if (!change.service.empty()) {
    const auto tied = neighbours_.tied_services();
    if (!apply(next.tied, tied) && !is_own)
      return unknown_service(change.service, definitions_, tied,
                             neighbours_.untied_matches(change.service));
  }
  auto result = check_services_fit(definitions_, next, tags_.tags(), tags_.protocol());
  if (result && next != maintenance_) result = file_.write(next);
  if (result) maintenance_ = std::move(next);
  return result;
}

void LocalServices::stop() {
  stopped_ = true;
  for (const auto& instance : instances_) {
    for (const auto& check : instance->checks) check->watch.reset();
  }
}

std::string LocalServices::json() const {
  const Drain* host = maintenance_.of_host();
  const serf::Tags& tags = tags_.tags();
  const bool tagged_failing = services_of(tags).host == ServiceHealth::failing;
  Json all{{"maintenance", drain_json(host)}, {"services", Json::array()}};
  for (const auto& instance : instances_) {
    const ServiceDefinition& service = instance->definition;
    ServiceHealth health = host != nullptr ? ServiceHealth::maintenance : health_of(*instance);
    if (tagged_failing && health != ServiceHealth::maintenance) health = ServiceHealth::failing;
    Json checks = Json::array();
    for (const auto& check : instance->checks) {
      checks.push_back({{"name", check->named.name},
                        {"type", kind_name(check->named.definition.kind)},
                        {"health", health_name(check->health)},
                        {"output", check->output},
                        {"t", check->checked ? Json(*check->checked) : Json{}}});
    }
    all["services"].push_back(
        {{"name", service.name},
         {"id", service.id},
         {"port", service.port == 0 ? Json{} : Json(service.port)},
         {"address", service.address.empty() ? Json{} : Json(service.address)},
         {"tags", service.tags},
         {"health", health_name(health)},
         {"flapping", instance->held},
         {"maintenance", drain_json(maintenance_.own.of(service))},
         {"checks", std::move(checks)}});
  }
  Json& unmatched = all["unmatched_drains"] = Json::array();
  for (const Drain& drain : maintenance_.own.drains) {
    if (!drain.matches_any(definitions_)) unmatched.push_back(named_drain_json(drain));
  }
  Json& tied = all["tied_drains"] = Json::array();
  for (const Drain& drain : maintenance_.tied.drains) {
    Json& entry = tied.emplace_back(named_drain_json(drain));
    entry["node"] = drain.address ? Json(*drain.address) : Json{};
    if (!drain.id.empty()) entry["name"] = entry["port"] = nullptr;  // the whole member
  }
  all["members"] = neighbours_.json();
  return json_line(all);
}

}  // namespace gossipod::app::agent
