// The member of an agent fleet, which advertises its services and their health in tags.
#include <gossipod/serf.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <mutex>
#include <utility>

#include "app/agent/config/state_files.h"
#include "app/checks/flap_damper.h"
#include "app/net/start_retry.h"
#include "app/run/fleet_events.h"
#include "app/run/run_member.h"
#include "base/secret.h"

namespace gossipod::app {
namespace {

ServiceHealth initial_fleet_health(const RunOptions& options) {
  return options.check ? ServiceHealth::starting : ServiceHealth::passing;
}

class FleetMember final : public RunMember {
 public:
  FleetMember(Serf serf, FleetTags tags, const RunContext& context)
      : serf_{std::move(serf)},
        tags_{std::move(tags)},
        context_{context},
        advertised_{initial_fleet_health(context.options)} {}

  Gossipod& node() override { return serf_.node(); }
  Result<JoinReport> join(std::span<const std::string> seeds, Duration timeout) override {
    return serf_.join(seeds, {.longest = timeout});
  }
  Result<void> leave() override { return serf_.leave(std::chrono::seconds{15}); }

  [[nodiscard]] HealthWatch::Options watch_options(
      const CheckDefinition& /*check*/) const override {
    return {.startup_interval = std::chrono::milliseconds{50}};
  }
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
  void withdraw(ServiceHealth health) override {
    const std::lock_guard lock{mutex_};
    if (!std::exchange(withdrawn_, true)) advertise(health);
  }

 private:
  enum class Report : std::uint8_t { nothing, slow_start, started_late, failed, recovered };

  Report update(ServiceHealth health) {
    const std::lock_guard lock{mutex_};
    if (withdrawn_ || health == advertised_) return Report::nothing;
    const TimePoint now{std::chrono::steady_clock::now() - started_};
    if (health == ServiceHealth::passing) {
      if (now < damper_.hold_until()) return Report::nothing;
      const bool first = advertised_ == ServiceHealth::starting;
      advertise(health);
      if (!std::exchange(reported_, false)) return Report::nothing;
      return first ? Report::started_late : Report::recovered;
    }
    if (advertised_ == ServiceHealth::starting) {  // early failures are normal
      const bool slow = now.time_since_epoch() >= context_.options.check.value().interval;
      return slow && !std::exchange(reported_, true) ? Report::slow_start : Report::nothing;
    }
    damper_.on_failure(now);
    advertise(health);
    reported_ = true;
    return Report::failed;
  }

  // Does not wait for dissemination. The size of the tags was checked at the start.
  void advertise(ServiceHealth health) {
    advertised_ = health;
    SerfAsync::set_tags(serf_, tags_.with_health(health), {}, [](const Result<void>&) {});
  }

  Serf serf_;
  const FleetTags tags_;
  const RunContext context_;
  const std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
  std::mutex mutex_;
  ServiceHealth advertised_;
  FlapDamper damper_;
  bool withdrawn_ = false;
  bool reported_ = false;  // the last message was about a failure
};

// The given keys only create the file. After a rotation, the file is newer than they are.
Result<void> load_fleet_keyring(const std::string& path, const RunContext& context) {
  auto& given = context.options.node.config.keys;
  auto stored = agent::open_keyring_file(path, given);
  if (!stored) return Error{stored.error().code, "--keyring-file", to_string(stored.error())};
  const auto is_stored = [&](const auto& key) { return std::ranges::count(*stored, key) > 0; };
  if (!std::ranges::all_of(given, is_stored) && !context.options.node.json) {
    print_error(
        "--keyring-file: a given key is ignored, because the file does not contain it. That is "
        "normal after a key rotation; to use this key instead, delete the file");
  }
  for (auto& key : given) wipe(key);
  given = *std::move(stored);
  return {};
}

}  // namespace

Result<std::unique_ptr<RunMember>> start_fleet_member(const RunContext& context,
                                                      const FleetOptions& fleet, Parts parts) {
  if (!fleet.keyring_file.empty()) {
    if (auto loaded = load_fleet_keyring(fleet.keyring_file, context); !loaded) {
      return loaded.error();
    }
  }
  const auto events = std::make_shared<FleetEvents>(context);
  parts.handler = events;
  const serf::Options options{.tags = fleet.tags.with_health(initial_fleet_health(context.options)),
                              .keyring_path = fleet.keyring_file};
  Config& config = context.options.node.config;
  auto serf = start_with_retry([&] { return Serf::start(config, options, events, parts); });
  for (auto& key : config.keys) wipe(key);
  if (!serf) return serf.error();
  return std::unique_ptr<RunMember>{
      std::make_unique<FleetMember>(*std::move(serf), fleet.tags, context)};
}

}  // namespace gossipod::app
