#include "app/agent/config/advertised_address.h"

#include "app/net/addresses.h"

namespace gossipod::app::agent {

Result<std::optional<Endpoint>> advertised_address(const Settings& settings, const Endpoint& bind) {
  using Choice = std::optional<Endpoint>;
  const auto invalid = [&](const Error& error) {
    return settings.complaint("advertise", "Invalid advertise address: " + to_string(error));
  };
  if (settings.advertise.empty()) return Choice{};
  const auto parts = parse_host_port(with_plain_host(settings.advertise));
  if (!parts) return invalid(parts.error());
  const auto given = resolve(settings.advertise, bind.port);
  if (!given) return invalid(given.error());
  if (!given->is_unspecified()) return Choice{*given};

  // No peer can connect to 0.0.0.0 or ::, although Serf's help shows it. Only a port counts.
  if (!parts->port || given->port == 0 || given->port == bind.port) return Choice{};
  const Choice own = bind.is_unspecified() ? first_own_address(bind) : bind;
  if (!own) return invalid({Errc::invalid_address, "", "this host has no usable address"});
  return Choice{Endpoint{own->ip, given->port}};
}

}  // namespace gossipod::app::agent
