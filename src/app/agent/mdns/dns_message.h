// DNS messages (RFC 1035), as far as Serf's discovery uses them.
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
  std::string data{};      // ptr, srv: a name; else the bytes; nothing in a question
  std::uint16_t port = 0;  // srv
};

struct DnsMessage {
  std::uint16_t id = 0;
  bool response = false;
  std::vector<DnsRecord> questions{};
  std::vector<DnsRecord> records{};  // of all sections, but for those withdrawn by a TTL of 0
};

// None: malformed, truncated, an error, or no plain query or response.
[[nodiscard]] std::optional<DnsMessage> decode_dns(std::string_view packet);
[[nodiscard]] std::string encode_dns(const DnsMessage& message);

}  // namespace gossipod::app::agent
