// Used in builds without service discovery. Any attempt to enable or call it returns an error.
#include "app/agent/catalog/service_discovery.h"

namespace gossipod::app::agent {
namespace {

Error not_built() {
  return {Errc::unsupported, "",
          "this agent was built without service discovery; rebuild with -DGOSSIPOD_OUTLETS=ON"};
}

}  // namespace

struct ServiceDiscovery::State {
  const Settings& settings;
};

ServiceDiscovery::ServiceDiscovery(asio::io_context&, Log&, const Settings& settings, Parts&)
    : state_{std::make_unique<State>(State{settings})} {}
ServiceDiscovery::~ServiceDiscovery() = default;

serf::Tags ServiceDiscovery::tags(const Settings&) { return {}; }

Result<void> ServiceDiscovery::check(const Settings& settings) {
  const std::string key = first_interface(settings);
  if (key.empty()) return {};
  return settings.complaint(key, "Invalid " + key + ": " + not_built().detail);
}

Result<ServiceDiscovery::Addresses> ServiceDiscovery::start(const Serf&, const Config&,
                                                            rpc::Backend&) {
  if (const auto checked = check(state_->settings); !checked) return checked.error();
  return Addresses{};
}

// NOLINTBEGIN(readability-convert-member-functions-to-static): both builds share the header
void ServiceDiscovery::stop() {}
void ServiceDiscovery::on_join_state(JoinStatus::State) {}
void ServiceDiscovery::on_only_seed() {}
void ServiceDiscovery::on_leaving() {}
bool ServiceDiscovery::take(const serf::Event&) { return false; }
void ServiceDiscovery::on_delivered(const serf::Event&, Receiver) {}
// NOLINTNEXTLINE(performance-unnecessary-value-param): both builds share the header
void ServiceDiscovery::set_service_listener(ServiceListener) {}

void ServiceDiscovery::services(const std::string&, bool,
                                const SerfAsync::Done<std::string>& done) {
  done(not_built());
}
void ServiceDiscovery::explain(const std::string&, const SerfAsync::Done<std::string>& done) {
  done(not_built());
}
void ServiceDiscovery::reach(const std::vector<std::string>&,
                             const SerfAsync::Done<std::string>& done) {
  done(not_built());
}
// NOLINTEND(readability-convert-member-functions-to-static)

}  // namespace gossipod::app::agent
