// The subset of DNS messages (RFC 1035) that Serf's discovery uses.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/net/dns_wire.h"

namespace gossipod::app::agent {

struct DnsRecord {
  std::string name{};
  DnsType type{};
  std::string data{};      // a name for ptr and srv, otherwise raw bytes; empty in a question
  std::uint16_t port = 0;  // srv
};

struct DnsMessage {
  std::uint16_t id = 0;
  bool response = false;
  std::vector<DnsRecord> questions{};
  std::vector<DnsRecord> records{};  // from all sections, except those with a TTL of 0
};

// Returns nullopt for a malformed or truncated packet, an error response or a nonzero opcode.
[[nodiscard]] std::optional<DnsMessage> decode_dns(std::string_view packet);
[[nodiscard]] std::string encode_dns(const DnsMessage& message);

}  // namespace gossipod::app::agent
