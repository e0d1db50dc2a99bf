// The text form and the consistency of the options that choose a transport.
#pragma once

#include <gossipod/config.h>
#include <gossipod/error.h>

#include <array>
#include <string_view>
#include <vector>

namespace gossipod {

// In the order of PacketTransport.
inline constexpr std::array transport_names{"udp", "tcp", "tls"};

// Reads a list such as "udp, tls", which may be empty.
[[nodiscard]] Result<std::vector<PacketTransport>> parse_transports(std::string_view list);

// Fails if TLS lacks a file, or if its options are set and would have no effect.
[[nodiscard]] Result<void> check_tls_options(const Config& config);

}  // namespace gossipod
