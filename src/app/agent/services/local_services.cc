#include "app/agent/services/local_services.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <gossipod/limits.h>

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
#include "serf/messages.h"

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

}  // namespace

ServiceList initial_services(std::span<const ServiceDefinition> services,
                             const Maintenance& maintenance) {
  ServiceList list{.host_maintenance = maintenance.of_host() != nullptr};
  for (const ServiceDefinition& service : services) {
    ServiceHealth health =
        service.checks.empty() ? ServiceHealth::passing : ServiceHealth::starting;
    if (maintenance.of(service) != nullptr) health = ServiceHealth::maintenance;
    list.services.push_back(service.advertised(health));
  }
  return list;
}

// An agent with services can always be drained. One without keeps all of the room for its tags.
std::string longest_services_tag(std::span<const ServiceDefinition> services,
                                 const Maintenance& maintenance) {
  ServiceList list = initial_services(services, maintenance);
  list.host_maintenance |= !services.empty();
  return encode_services(list);
}

Result<void> check_services_fit(std::span<const ServiceDefinition> services,
                                const Maintenance& maintenance, serf::Tags tags,
                                std::uint8_t protocol) {
  constexpr std::uint8_t first_protocol_with_tags = 3;
  if (services.empty() && maintenance.of_host() == nullptr) return {};
  if (!services.empty() && tags.contains(services_tag)) {
    return Error{Errc::invalid_config, "",
                 fmt::format("The tag '{}' is reserved while services are defined; remove it",
                             services_tag)};
  }
  if (protocol < first_protocol_with_tags) {
    return Error{Errc::invalid_config, "",
                 "Services and maintenance need tags, which Serf protocol 2 lacks; remove the "
                 "setting 'protocol'"};
  }
  const auto fit = [&](std::size_t count) {
    tags[std::string{services_tag}] = longest_services_tag(services.first(count), maintenance);
    return serf::encode_tags(tags, protocol).has_value();
  };
  if (fit(services.size())) return {};
  if (services.empty()) {
    return Error{Errc::too_large, "",
                 fmt::format("The tags leave no room for the maintenance state within {} bytes; "
                             "remove or shorten a tag",
                             limits::metadata_bytes_max)};
  }
  std::size_t count = 0;
  while (fit(count + 1)) ++count;
  return Error{Errc::too_large, "",
               fmt::format("Services and tags exceed the limit of {} bytes: only {} of {} services "
                           "fit, and '{}' ({}) is the first that does not. Remove services or "
                           "tags, or shorten their names",
                           limits::metadata_bytes_max, count, services.size(), services[count].name,
                           services[count].origin)};
}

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

LocalServices::LocalServices(asio::io_context& io, Log& log, TagKeeper& tags, MaintenanceFile file,
                             Maintenance maintenance)
    : io_{io},
      log_{log},
      tags_{tags},
      file_{std::move(file)},
      maintenance_{std::move(maintenance)},
      checks_ready_{io, fcntl(checks_.poller().descriptor(), F_DUPFD_CLOEXEC, 0)} {
  run_checks();
}

LocalServices::~LocalServices() = default;

void LocalServices::configure(std::vector<ServiceDefinition> definitions) {
  if (stopped_) return;
  definitions_ = std::move(definitions);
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
    if (const Drain* drain = maintenance_.of(definition)) {
      log_.warn(fmt::format("agent: Service '{}' is in maintenance: '{}'",
                            service_title(definition), for_log(drain->reason)));
    }
  }
  if (const Drain* drain = maintenance_.of_host())
    log_.warn(fmt::format("agent: The host is in maintenance: '{}'", for_log(drain->reason)));
  advertise();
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
  return maintenance_.of(instance.definition) != nullptr ? ServiceHealth::maintenance
                                                         : instance.health;
}

void LocalServices::advertise(SerfAsync::Done<void> done) {
  ServiceList list{.host_maintenance = maintenance_.of_host() != nullptr};
  for (const auto& instance : instances_) {
    list.services.push_back(instance->definition.advertised(health_of(*instance)));
  }
  tags_.set_services(encode_services(list), longest_services_tag(definitions_, maintenance_),
                     std::move(done));
}

void LocalServices::maintain(const rpc::MaintenanceChange& change, SerfAsync::Done<void> done) {
  if (const auto stored = store(change); !stored) return on_io(io_, std::move(done))(stored);
  log_.info(
      fmt::format("agent: Maintenance {} for {}{}", change.enable ? "enabled" : "disabled",
                  change.service.empty() ? "the host" : "service '" + for_log(change.service) + "'",
                  change.reason.empty() ? "" : ": '" + for_log(change.reason) + "'"));
  advertise(std::move(done));
}

Result<void> LocalServices::store(const rpc::MaintenanceChange& change) {
  if (stopped_) return Error{Errc::busy, "", "the agent is shutting down"};
  Maintenance next = maintenance_;
  auto result = change.enable
                    ? next.enable(change.service, change.reason, std::time(nullptr), definitions_)
                    : next.disable(change.service, definitions_);
  if (result) result = check_services_fit(definitions_, next, tags_.tags(), tags_.protocol());
  // Restoring what is not drained needs no file.
  if (result && !(next.drains.empty() && maintenance_.drains.empty())) result = file_.write(next);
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
         {"maintenance", drain_json(maintenance_.of(service))},
         {"checks", std::move(checks)}});
  }
  Json& unmatched = all["unmatched_drains"] = Json::array();
  for (const Drain& drain : maintenance_.drains) {
    if (drain.matches_any(definitions_)) continue;
    unmatched.push_back({{"name", drain.service},
                         {"port", drain.port.value_or(0) == 0 ? Json{} : Json(*drain.port)},
                         {"maintenance", drain_json(&drain)}});
  }
  return json_line(all);
}

}  // namespace gossipod::app::agent
