// Used in builds without service discovery. Any attempt to enable or call it returns an error.
#include "app/agent/catalog/service_discovery.h"

#include <asio/post.hpp>

#include "app/agent/view/view_driver.h"

namespace gossipod::app::agent {
namespace {

Error not_built() {
  return {Errc::unsupported, "",
          "this agent was built without service discovery; rebuild with -DGOSSIPOD_OUTLETS=ON"};
}

}  // namespace

// Only systemd needs the view, so it is decided on the agent's thread.
struct ServiceDiscovery::State final : EventHandler {
  State(asio::io_context& agent_io, const Settings& all_settings)
      : io{agent_io}, settings{all_settings} {}
  void on_event(const Event& event) override {
    if (event.kind == Event::Kind::message || event.kind == Event::Kind::state_changed) return;
    asio::post(io, [this, event] { status->on_event(event); });
  }

  asio::io_context& io;
  const Settings& settings;
  Listeners listeners;
  std::unique_ptr<ViewDriver> status;
};

ServiceDiscovery::ServiceDiscovery(asio::io_context& io, Log&, const Settings& settings,
                                   Parts& parts)
    : state_{std::make_unique<State>(io, settings)} {
  parts.handler = std::shared_ptr<EventHandler>{state_.get(), [](EventHandler*) {}};
}
ServiceDiscovery::~ServiceDiscovery() = default;

serf::Tags ServiceDiscovery::tags(const Settings&) { return {}; }

Result<void> ServiceDiscovery::check(const Settings& settings) {
  const std::string key = first_interface(settings);
  if (key.empty()) return {};
  return settings.invalid(key, not_built().detail);
}

Result<ServiceDiscovery::Addresses> ServiceDiscovery::start(const Serf& node, const Config& config,
                                                            rpc::Backend&, Listeners listeners,
                                                            const std::vector<ServiceChange>&) {
  if (const auto checked = check(state_->settings); !checked) return checked.error();
  State& s = *state_;
  s.listeners = std::move(listeners);
  s.status = std::make_unique<ViewDriver>(s.io, node, config, s.settings, [&s](const View& view) {
    asio::post(s.io, [&s, view] { s.listeners.view(view); });
  });
  return Addresses{};
}

void ServiceDiscovery::on_progress(JoinProgress progress) { state_->status->on_progress(progress); }

// NOLINTBEGIN(readability-convert-member-functions-to-static): both builds share the header
void ServiceDiscovery::stop() {}
void ServiceDiscovery::on_leaving() {}
bool ServiceDiscovery::take(const serf::Event&) { return false; }
void ServiceDiscovery::on_delivered(const serf::Event&, Receiver) {}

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
