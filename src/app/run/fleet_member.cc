// The member of an agent fleet, which advertises its services and their health in tags.
#include <gossipod/serf.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "app/agent/config/member_keys.h"
#include "app/checks/check.h"
#include "app/checks/flap_damper.h"
#include "app/net/start_retry.h"
#include "app/os/state_folder.h"
#include "app/run/agent_watch.h"
#include "app/run/port_watch.h"
#include "app/run/run_member.h"
#include "app/text/event_json.h"
#include "app/text/text.h"
#include "base/secret.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

ServiceHealth initial_fleet_health(const RunOptions& options) {
  return options.check ? ServiceHealth::starting : ServiceHealth::passing;
}

// The addresses that the check connects to, as far as they are known without a lookup.
std::vector<Endpoint> checked_endpoints(const std::optional<CheckDefinition>& check,
                                        const Endpoint& own) {
  if (!check || check->kind == CheckDefinition::Kind::command) return {};
  const CheckTarget address = *parse_check_target(*check);
  const auto endpoint =
      Endpoint::from_ip(address.host == "localhost" ? "127.0.0.1" : address.host, address.port);
  if (endpoint && (endpoint->is_loopback() || endpoint->ip == own.ip)) return {*endpoint};
  return {};
}

// Prints the membership events and user events.
class FleetEvents final : public EventHandler, public serf::Handler {
 public:
  using Observer = std::function<void(const serf::Event&)>;  // may be empty

  FleetEvents(const RunContext& context, Observer observer)
      : context_{context}, observer_{std::move(observer)} {}

  void on_event(const Event& event) override {
    if (!context_.is_verbose()) return;
    // The metadata is MessagePack, so show the tags instead.
    const serf::Tags tags =
        event.member.metadata.empty() ? serf::Tags{} : serf::tags_of(event.member.metadata);
    Event shown = event;
    shown.member.metadata = tags_text(tags);
    if (!context_.options.node.json) {
      context_.output.write(context_.presenter.event(shown));
      return;
    }
    Json json = event_json(shown);
    if (json.contains("addr")) json["tags"] = tags;
    context_.output.write(json_line(json));
  }

  void on_event(const serf::Event& event) override {
    if (observer_) observer_(event);
    if (event.kind == serf::Event::Kind::name_lost) {
      context_.output.write(context_.presenter.failed(
          "name",
          "another member has this name, so the service is not advertised; choose another --name"));
    } else if (event.kind == serf::Event::Kind::user && context_.options.node.json) {
      context_.output.write(json_line(user_event_json(event)));
    }
  }

 private:
  const RunContext context_;
  const Observer observer_;
};

class FleetMember final : public RunMember {
 public:
  FleetMember(Serf serf, std::shared_ptr<DrainInbox> inbox, const FleetOptions& fleet,
              const RunContext& context)
      : serf_{std::move(serf)},
        inbox_{std::move(inbox)},
        tags_{fleet.tags},
        context_{context},
        gossiped_{serf_.local_member().tags},
        health_{initial_fleet_health(context.options)} {
    if (fleet.agent.empty()) drains_.emplace();
    watch_ports();
    if (!fleet.agent.empty()) watch_agent(fleet.agent);
  }
  ~FleetMember() override { serf_.stop(); }

  Gossipod& node() override { return serf_.node(); }
  Result<void> leave() override { return serf_.leave(std::chrono::seconds{15}); }

  void on_check(ServiceHealth health, const CheckResult& result) override {
    // Print without the lock, so that a full pipe cannot delay a withdrawal.
    const Report report = update(health);
    if (report == Report::started_late) context_.report_pass("the service is now advertised");
    if (report == Report::recovered) context_.report_recovery();
    if (report == Report::failed) context_.report_failure(result, "the service is withdrawn");
    if (report == Report::slow_start && !result.passed) {
      context_.report_failure(result, "the service is not advertised until its check passes");
    }
  }
  void on_signal() override {
    change([this] { signalled_ = true; });
    if (ports_) ports_->hurry();
  }
  void withdraw(ServiceHealth health) override {
    const std::scoped_lock lock{mutex_};
    if (!std::exchange(withdrawn_, true)) advertise(health);
  }

 private:
  enum class Report : std::uint8_t { nothing, slow_start, started_late, failed, recovered };

  Report update(ServiceHealth health) {
    const std::scoped_lock lock{mutex_};
    if (withdrawn_ || health == health_) return Report::nothing;
    const TimePoint now{std::chrono::steady_clock::now() - started_};
    if (health == ServiceHealth::passing) {
      if (now < damper_.hold_until()) return Report::nothing;
      const bool first = health_ == ServiceHealth::starting;
      advertise(health);
      if (!std::exchange(reported_, false)) return Report::nothing;
      return first ? Report::started_late : Report::recovered;
    }
    if (health_ == ServiceHealth::starting) {  // early failures are normal
      const bool slow = now.time_since_epoch() >= context_.options.check.value().interval;
      return slow && !std::exchange(reported_, true) ? Report::slow_start : Report::nothing;
    }
    damper_.on_failure(now);
    advertise(health);
    reported_ = true;
    return Report::failed;
  }

  void watch_ports() {
    const Endpoint own = serf_.node().local_endpoint();
    std::vector<Endpoint> endpoints = checked_endpoints(context_.options.check, own);
    if (!endpoints.empty()) checked_port_ = endpoints.front().port;
    for (const Service& service : tags_.all_services()) {
      if (service.port == 0) continue;
      endpoints.push_back({own.ip, service.port});
      endpoints.push_back({context_.options.node.config.bind.ip, service.port});
    }
    if (endpoints.empty()) return;
    ports_.emplace(std::move(endpoints),
                   [this](const PortWatch::Ports& closed) { change([&] { closed_ = closed; }); });
  }

  void watch_agent(const std::string& agent) {
    const auto on_drains = [this](const ServiceList& drains) { change([&] { drains_ = drains; }); };
    const auto on_silence = [this, agent](bool is_member) {
      const char* const problem =
          is_member ? " does not respond; the service is not advertised until it does. It must be "
                      "a gossipod agent"
                    : " is not a member; the service is not advertised until it joins";
      context_.output.write(context_.presenter.failed("agent", quote(agent) + problem));
    };
    agent_.emplace(serf_.node(), *inbox_, agent,
                   ServiceList{.services = tags_.all_services(), .role = tags_.role},
                   AgentWatch::Callbacks{on_drains, on_silence});
  }

  void change(const std::function<void()>& apply) {
    const std::scoped_lock lock{mutex_};
    apply();
    if (!withdrawn_) advertise(health_);
  }

  // Does not wait for dissemination. The size of the tags was checked at the start.
  void advertise(ServiceHealth health) {
    health_ = health;
    if (const serf::Tags tags = current_tags(); std::exchange(gossiped_, tags) != tags)
      SerfAsync::set_tags(serf_, tags, {}, [](const Result<void>&) {});
  }

  [[nodiscard]] serf::Tags current_tags() const {
    using enum ServiceHealth;
    if (!drains_) return tags_.with_health(health_ == passing ? starting : health_);
    ServiceHealth health = drains_->host_maintenance ? maintenance : health_;
    // The advertised port may be mapped to the checked one. Until a signal, the thresholds apply.
    if (health == passing && signalled_ && closed_.contains(checked_port_)) health = failing;
    return tags_.with_health(health, [&](const Service& service) {
      if (std::ranges::count(drains_->services, drain_entry(service)) > 0) return maintenance;
      return health == passing && closed_.contains(service.port) ? failing : health;
    });
  }

  Serf serf_;
  const std::shared_ptr<DrainInbox> inbox_;
  const FleetTags tags_;
  const RunContext context_;
  const std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
  std::mutex mutex_;
  serf::Tags gossiped_;
  ServiceHealth health_;               // from the check, or the final one
  std::optional<ServiceList> drains_;  // nullopt until the agent has responded
  PortWatch::Ports closed_;
  std::uint16_t checked_port_ = 0;
  bool signalled_ = false;
  FlapDamper damper_;
  bool withdrawn_ = false;
  bool reported_ = false;           // the last message was about a failure
  std::optional<PortWatch> ports_;  // these two are last, because their threads use the others
  std::optional<AgentWatch> agent_;
};

// After a rotation, the stored keys are newer than the given ones.
Result<agent::MemberKeys> fleet_keys(const RunContext& context, const FleetOptions& fleet) {
  const Config& config = context.options.node.config;
  auto member = agent::member_keys(
      config.keys, {fleet.keyring_file, "keyring_file (--keyring-file)",
                    state_folder_file("keys", fleet.lasting_name, config.bind.port), "a given key",
                    config.name});
  if (!member) {
    return Error{member.error().code, fleet.keyring_file.empty() ? "" : "--keyring-file",
                 to_string(member.error())};
  }
  if (!member->notice.empty() && !context.options.node.json) print_error(escaped(member->notice));
  return member;
}

}  // namespace

Result<std::unique_ptr<RunMember>> start_fleet_member(const RunContext& context,
                                                      const FleetOptions& fleet, Parts parts) {
  auto keys = fleet_keys(context, fleet);
  if (!keys) return keys.error();
  const auto events = std::make_shared<FleetEvents>(context, keys->on_event);
  const auto inbox = std::make_shared<DrainInbox>(events);
  parts.handler = inbox;
  // A drained service must not be listed even for a moment.
  const auto health =
      fleet.agent.empty() ? initial_fleet_health(context.options) : ServiceHealth::starting;
  const serf::Options options{.tags = fleet.tags.with_health(health),
                              .keyring_writer = keys->writer};
  Config& config = context.options.node.config;
  for (auto& key : config.keys) wipe(key);
  config.keys = std::move(keys->keys);
  auto serf = start_with_retry([&] { return Serf::start(config, options, events, parts); });
  for (auto& key : config.keys) wipe(key);
  if (!serf) return serf.error();
  return std::unique_ptr<RunMember>{
      std::make_unique<FleetMember>(*std::move(serf), inbox, fleet, context)};
}

}  // namespace gossipod::app
