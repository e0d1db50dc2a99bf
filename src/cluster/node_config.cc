#include "cluster/node_config.h"

#include <gossipod/limits.h>
#include <gossipod/session/session.h>

#include <algorithm>
#include <string>
#include <utility>

#include "base/key_text.h"
#include "base/text.h"
#include "base/transport_config.h"
#include "runtime/sockets/routes.h"

namespace gossipod::cluster {
namespace {

Error bad(const char* field, std::string why) {
  return {Errc::invalid_config, field, std::move(why)};
}

// Smaller is better. Link-local addresses are never advertised.
enum class Rank : std::uint8_t { private_use, global, loopback, never };

Rank rank_v4(Bytes ip) {
  if (ip[0] == 10 || (ip[0] == 192 && ip[1] == 168)) return Rank::private_use;  // RFC 1918
  if (ip[0] == 172 && (ip[1] & 0xf0u) == 16) return Rank::private_use;
  if (ip[0] == 0 || ip[0] >= 224 || (ip[0] == 169 && ip[1] == 254)) return Rank::never;
  return Rank::global;
}

Rank rank_v6(Bytes ip) {
  if ((ip[0] & 0xfeu) == 0xfc) return Rank::private_use;  // RFC 4193
  if ((ip[0] & 0xe0u) == 0x20) return Rank::global;       // 2000::/3
  return Rank::never;
}

Rank rank(const Endpoint& address) {
  if (address.is_loopback()) return Rank::loopback;
  return address.is_v4() ? rank_v4(address.address()) : rank_v6(address.address());
}

}  // namespace

Result<void> check_config(const Config& config) {
  if (config.name.empty()) return bad("name", "is empty");
  if (config.name.size() > limits::name_bytes_max) {
    return bad("name", "is longer than " + std::to_string(limits::name_bytes_max) + " bytes");
  }
  if (has_control_characters(config.name)) return bad("name", "has control characters");
  if (config.bind.is_group()) return bad("bind", "is a multicast or broadcast address");
  if (config.advertise && config.advertise->is_group()) {
    return bad("advertise", "is a multicast or broadcast address");
  }
  if (config.metadata.size() > limits::metadata_bytes_max) {
    return bad("metadata",
               "is longer than " + std::to_string(limits::metadata_bytes_max) + " bytes");
  }
  if (config.label.size() > limits::label_bytes_max) {
    return bad("label", "is longer than " + std::to_string(limits::label_bytes_max) + " bytes");
  }
  if (config.packet_bytes < limits::packet_bytes_min) {
    return bad("packet_bytes", "is less than " + std::to_string(limits::packet_bytes_min));
  }
  if (config.protocol_version < 1 || config.protocol_version > 5) {
    return bad("protocol_version", "must be between 1 and 5");
  }
  for (const auto& key : config.keys) {
    if (!is_key_size(key.size())) return bad("key", "must be 16, 24 or 32 bytes long");
  }
  const bool ordered = config.ack_timeout > Duration{0} &&
                       config.ack_timeout < config.indirect_ack_timeout &&
                       config.indirect_ack_timeout <= config.probing_interval;
  if (!ordered)
    return bad("ack_timeout", "must satisfy 0 < ack < indirect ack <= probing interval");
  if (auto checked = check_tls_options(config); !checked) return checked;
  return session::check_keys(config);
}

Result<void> check_reachable(const Config& config) {
  if (!config.binds_by_default || !config.bind.is_loopback() || !config.advertise ||
      config.advertise->is_loopback())
    return {};
  return bad("bind", "defaults to a loopback address, so nobody could reach this node at " +
                         ip_to_string(*config.advertise) + "; set bind");
}

Result<Config> fit_config(const Config& config, const Link& link,
                          const std::optional<Endpoint>& found) {
  Config fitted = config;
  fitted.packet_bytes = std::min(config.packet_bytes, link.datagram_bytes_max());
  if (found) {
    fitted.advertise = found;
    return fitted;
  }
  if (!fitted.advertise && link.local().is_unspecified()) {
    fitted.advertise = choose_advertised(link.local(), runtime::own_addresses());
    if (!fitted.advertise) {
      return bad("advertise",
                 "must be set: the node binds to all addresses, and none can be advertised");
    }
  }
  if (const Endpoint advertised = fitted.advertise.value_or(link.local());
      !config.allows(advertised)) {
    return bad("allowed",
               ip_to_string(advertised) + ", this node's address, is not in an allowed network");
  }
  return fitted;
}

std::optional<Endpoint> choose_advertised(const Endpoint& bound,
                                          std::span<const Endpoint> addresses) {
  std::optional<Endpoint> best;
  for (const Endpoint& address : addresses) {
    if (address.is_v4() != bound.is_v4() || rank(address) == Rank::never) continue;
    if (!best || rank(address) < rank(*best)) best = address;
  }
  if (best) best->port = bound.port;
  return best;
}

}  // namespace gossipod::cluster
