// Query: a decoded DNS query.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/net/dns_wire.h"

namespace gossipod::app::agent::dns {

inline constexpr std::size_t header_size = 12;
inline constexpr std::size_t query_size_max = 4096;
inline constexpr unsigned opcode_mask = 0x7800;
inline constexpr unsigned dnssec_ok_flag = 0x8000;  // the DO bit of an OPT record

enum class Rcode : std::uint8_t {
  noerror = 0,
  formerr = 1,
  servfail = 2,
  nxdomain = 3,
  notimp = 4,
  refused = 5,
  badvers = 16
};

struct Query {
  std::uint32_t id = 0;
  std::uint32_t flags = 0;
  Rcode error = Rcode::noerror;  // formerr, notimp, badvers
  std::string_view question;     // raw bytes; empty unless exactly one is well formed
  std::string name;              // in lower case; a dot within a label becomes '?'
  DnsType type{};
  bool internet = false;                   // the class is IN
  std::optional<std::uint32_t> edns_size;  // the client's maximum UDP payload
  bool dnssec_ok = false;
};

// Borrows `packet`. Returns nullopt if the packet must not be answered.
[[nodiscard]] std::optional<Query> decode_query(std::string_view packet);

}  // namespace gossipod::app::agent::dns
