#include "base/transport_config.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "base/tls_names.h"

namespace gossipod {

Result<std::vector<PacketTransport>> parse_transports(std::string_view list) {
  std::vector<PacketTransport> transports;
  for (const std::string_view item : list_items(list)) {
    const auto* const found = std::ranges::find(transport_names, item);
    if (found == transport_names.end()) {
      return Error{Errc::invalid_config, {}, quote(item) + ": must be udp, tcp or tls"};
    }
    transports.push_back(static_cast<PacketTransport>(found - transport_names.begin()));
  }
  return transports;
}

Result<void> check_tls_options(const Config& config) {
  struct TlsOption {
    std::string name;
    const std::string& value;
    bool required;
  };
  const std::array options{TlsOption{"tls_ca_file", config.tls_ca_file, true},
                           TlsOption{"tls_cert_file", config.tls_cert_file, true},
                           TlsOption{"tls_key_file", config.tls_key_file, true},
                           TlsOption{"tls_crl_file", config.tls_crl_file, false},
                           TlsOption{"tls_server_name", config.tls_server_name, false}};
  const bool uses_tls = config.accepts(PacketTransport::tls);
  for (const TlsOption& option : options) {
    if (has_control_characters(option.value)) {
      return Error{Errc::invalid_config, option.name, "must not have control characters"};
    }
    if (uses_tls && option.required && option.value.empty()) {
      return Error{Errc::invalid_config, option.name, "missing: TLS needs it"};
    }
    // Otherwise a forgotten option would leave the traffic unprotected.
    if (!uses_tls && !option.value.empty()) {
      return Error{
          Errc::invalid_config, "packet_transport",
          "must be tls, or accept_transports must list tls, because " + option.name + " is set"};
    }
  }
  if (uses_tls) return check_tls_names(config.tls_server_name);
  return {};
}

}  // namespace gossipod
