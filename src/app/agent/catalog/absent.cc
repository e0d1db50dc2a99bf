// Used in builds without service discovery. Any attempt to enable or call it returns an error.
#include "app/agent/catalog/outlets.h"

namespace gossipod::app::agent {
namespace {

Error not_built() {
  return {Errc::unsupported, "",
          "this agent was built without service discovery; rebuild with -DGOSSIPOD_OUTLETS=ON"};
}

}  // namespace

struct Outlets::State {
  const Settings& settings;
};

Outlets::Outlets(asio::io_context&, Log&, const Settings& settings, Parts&)
    : state_{std::make_unique<State>(State{settings})} {}
Outlets::~Outlets() = default;

serf::Tags Outlets::tags(const Settings&) { return {}; }

Result<Outlets::Addresses> Outlets::start(const Serf&, const Config&, rpc::Backend&) {
  const std::string key = first_interface(state_->settings);
  if (key.empty()) return Addresses{};
  return state_->settings.complaint(key, "Invalid " + key + ": " + not_built().detail);
}

// NOLINTBEGIN(readability-convert-member-functions-to-static): both builds share the header
void Outlets::stop() {}
void Outlets::on_joined() {}
void Outlets::on_leaving() {}
bool Outlets::take(const serf::Event&) { return false; }
void Outlets::on_handed_over(const serf::Event&, Receiver) {}

void Outlets::explain(const std::string&, const SerfAsync::Done<std::string>& done) {
  done(not_built());
}
void Outlets::reach(const std::vector<std::string>&, const SerfAsync::Done<std::string>& done) {
  done(not_built());
}
// NOLINTEND(readability-convert-member-functions-to-static)

}  // namespace gossipod::app::agent
