#include "app/agent/services/local_services.h"

#include <algorithm>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <format>
#include <optional>
#include <utility>

#include "app/agent/config/service_config.h"
#include "app/agent/services/service_text.h"
#include "app/checks/flap_damper.h"
#include "app/checks/health_watch.h"
#include "app/net/on_io.h"

namespace gossipod::app::agent {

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

LocalServices::LocalServices(asio::io_context& io, Log& log, const Serf& node, DrainInbox& inbox,
                             const Settings& settings, TagKeeper& tags, MaintenanceFile file,
                             Maintenance maintenance)
    : io_{io},
      log_{log},
      node_{node},
      tags_{tags},
      drains_{io, log, node, inbox, settings, tags, std::move(file), std::move(maintenance)},
      checks_{io} {}

LocalServices::~LocalServices() = default;

void LocalServices::configure(std::vector<ServiceDefinition> definitions) {
  if (stopped_) return;
  definitions_ = std::move(definitions);
  drains_.on_configured(definitions_);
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
  }
  advertise();
}

std::unique_ptr<LocalServices::Check> LocalServices::start_check(
    const NamedCheck& named, const std::shared_ptr<Instance>& instance) {
  auto check = std::make_unique<Check>();
  check->named = named;
  check->health = instance->health;  // a reload changes no health by itself
  check->watch.emplace(checks_, named.definition, HealthWatch::Options{.initial = check->health},
                       [this, &state = *check, owner = std::weak_ptr{instance},
                        title = service_title(instance->definition)](ServiceHealth health,
                                                                     const CheckResult& result) {
                         if (!result.warning.empty()) {
                           log_.warn(std::format("agent: Service '{}': check '{}': {}", title,
                                                 for_log(state.named.name), result.warning));
                         }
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
    log_.warn(std::format("agent: Service '{}' is flapping, and stays unlisted for {} s", title,
                          std::chrono::ceil<std::chrono::seconds>(wait).count()));
    call_after(instance->hold_timer, wait,
               [this, weak = std::weak_ptr{instance}] { on_health(weak.lock()); });
    return false;
  }
  if (health == instance->health) return false;
  if (instance->health == ServiceHealth::passing) instance->damper.on_failure(now);
  instance->health = health;
  if (worst == nullptr) {
    log_.info(std::format("agent: Service '{}' is passing", title));
  } else {
    log_.warn(std::format("agent: Service '{}' is {}: check '{}': {}", title, health_name(health),
                          for_log(worst->named.name), for_log(worst->output)));
  }
  return true;
}

ServiceHealth LocalServices::health_of(const Instance& instance) const {
  return maintenance().of(instance.definition) != nullptr ? ServiceHealth::maintenance
                                                          : instance.health;
}

void LocalServices::advertise(SerfAsync::Done<void> done) {
  std::vector<Service> services;
  services.reserve(instances_.size());
  for (const auto& instance : instances_)
    services.push_back(instance->definition.advertised(health_of(*instance)));
  // Files often repeat the host's own address, which would waste room in the tag.
  clear_own_address(services, node_.node().local_endpoint());
  tags_.set_services(current_services_tag(std::move(services), maintenance()),
                     longest_services_tag(definitions_, maintenance()), std::move(done));
}

void LocalServices::maintain(const rpc::MaintenanceChange& change, SerfAsync::Done<void> done) {
  requests_.push_back({change, std::move(done)});
  if (requests_.size() == 1) run_requests();
}

void LocalServices::run_requests() {
  while (!requests_.empty() && run_request(requests_.front())) requests_.pop_front();
}

// Returns false if it must wait, because its refusal may depend on which members return.
bool LocalServices::run_request(const Request& request) {
  const bool may_wait = drains_.neighbours().is_rejoining();  // may end during the attempt
  const Result<void> stored = stopped_ ? Error{Errc::busy, "", "the agent is shutting down"}
                                       : drains_.change(request.change, definitions_);
  if (stored) {
    advertise([this, done = request.done](const Result<void>& gossiped) {
      gossiped ? drains_.neighbours().await_tied(done) : done(gossiped);
    });
    return true;
  }
  if (may_wait && stored.error().code == Errc::unknown_member) {
    drains_.neighbours().retry([this] { run_requests(); });
    return false;
  }
  on_io(io_, request.done)(stored);
  return true;
}

void LocalServices::on_members(std::span<const serf::Member> changed) {
  if (!stopped_) drains_.on_members(changed, definitions_);
}

void LocalServices::stop() {
  stopped_ = true;
  for (const auto& instance : instances_) {
    for (const auto& check : instance->checks) check->watch.reset();
  }
}

std::string LocalServices::json() const {
  const Drain* host = maintenance().of_host();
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
         {"maintenance", drain_json(maintenance().of(service))},
         {"checks", std::move(checks)}});
  }
  drains_.describe(all, definitions_);
  return json_line(all);
}

}  // namespace gossipod::app::agent
