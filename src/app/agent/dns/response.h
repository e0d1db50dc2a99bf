// Response: the answer to a query, written record by record up to a size.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "app/agent/dns/query.h"

namespace gossipod::app::agent::dns {

inline constexpr std::size_t udp_size_plain = 512;
inline constexpr std::size_t udp_size_edns = 1232;  // no path fragments it
inline constexpr std::size_t udp_size_loopback = 8192;
inline constexpr std::size_t tcp_size = 65535;

enum class Section : std::uint8_t { answer, authority, additional };

class Response {
 public:
  // Borrows `query`. `size_max` is at least 512.
  Response(const Query& query, std::size_t size_max);

  // Sections come in their order. `owner` is encoded. False, and nothing added, if it does not fit.
  bool add(Section section, std::string_view owner, DnsType type, std::uint16_t ttl,
           std::string_view data);
  [[nodiscard]] std::size_t size() const { return bytes_.size(); }
  // A record did not fit, other than an additional one (RFC 2181, 9).
  [[nodiscard]] bool incomplete() const { return incomplete_; }
  [[nodiscard]] std::string finish(Rcode rcode, bool truncated) &&;

 private:
  const Query& query_;
  std::size_t records_end_;
  std::string bytes_;
  std::array<std::size_t, 3> counts_{};
  bool incomplete_ = false;
};

inline constexpr std::size_t pointer_offset_max = 0x3FFF;
// Stands for the name at `offset` of the message.
[[nodiscard]] std::string name_pointer(std::size_t offset);

}  // namespace gossipod::app::agent::dns
