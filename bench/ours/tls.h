// The benchmark's use of the TLS transport. These are templates, because bench/regress.py also
// compiles them against commits that have no TLS.
#pragma once

#include <cstdint>
#include <string>

#include "figures.h"

namespace gossipod::bench {

// `folder` has the files that bench/compare/programs.py writes.
template <class Builder>
void use_tls(Builder& builder, const std::string& folder) {
  if constexpr (requires { builder.with_tls_ca_file(folder); }) {
    using PacketTransport = decltype(builder.build()->packet_transport);
    builder.with_packet_transport(PacketTransport::tls)
        .with_tls_ca_file(folder + "/ca.pem")
        .with_tls_cert_file(folder + "/cert.pem")
        .with_tls_key_file(folder + "/key.pem")
        .with_tls_server_name("cluster.test");
  } else {
    give_up("absent", "needs TLS");
  }
}

struct TlsCounts {
  std::uint64_t packet_connections = 0;
  std::uint64_t handshakes = 0;
};

template <class CounterId, class NodeStats>
[[nodiscard]] TlsCounts tls_counts(const NodeStats& stats) {
  if constexpr (requires { CounterId::tls_handshakes; }) {
    return {stats.packet_connections, stats[CounterId::tls_handshakes]};
  } else {
    return {};
  }
}

}  // namespace gossipod::bench
