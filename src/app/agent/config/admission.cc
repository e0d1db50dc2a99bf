#include "app/agent/config/admission.h"

#include <format>

namespace gossipod::app::agent {

bool encrypts_everything(const Config& config) {
  const bool only_tls =
      !config.accepts(PacketTransport::udp) && !config.accepts(PacketTransport::tcp);
  return only_tls || (!config.keys.empty() && config.verify_incoming && config.verify_outgoing);
}

Result<void> check_admission(const Settings& settings, const Config& config) {
  if (!settings.require_key || encrypts_everything(config)) return {};
  if (!config.keys.empty()) {
    return settings.complaint(
        "verify_incoming",
        "verify_incoming is false, so hosts without the encryption key could join. Remove it; in "
        "Consul it concerns RPC. While you encrypt a running cluster, set require_key to false");
  }
  constexpr std::string_view sources =
      "keyring_file, encrypt_key, GOSSIPOD_KEY or the systemd credential gossipod.key";
  if (settings.origins.contains("require_key")) {
    return settings.complaint(
        "require_key",
        std::format("No encryption key, but require_key is set; provide {}", sources));
  }
  if (config.bind.is_loopback() && config.advertise.value_or(config.bind).is_loopback()) return {};
  return Error{Errc::invalid_config, "",
               std::format("No encryption key, so any host could join{} and run event handlers. "
                           "Make one with gossipod keygen and provide it in {}. Otherwise use only "
                           "TLS, bind to 127.0.0.1, or set require_key to false",
                           config.accepts(PacketTransport::tls) ? " without TLS" : "", sources)};
}

}  // namespace gossipod::app::agent
