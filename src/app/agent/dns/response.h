// Response: builds a DNS response record by record, up to a size limit.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "app/agent/dns/query.h"

namespace gossipod::app::agent::dns {

inline constexpr std::size_t udp_size_plain = 512;
inline constexpr std::size_t udp_size_edns = 1232;  // avoids IP fragmentation
inline constexpr std::size_t udp_size_loopback = 8192;
inline constexpr std::size_t tcp_size = 65535;

enum class Section : std::uint8_t { answer, authority, additional };

class Response {
 public:
  // Borrows `query`. `size_max` is at least 512.
  Response(const Query& query, std::size_t size_max);

  // Add sections in order, with `owner` encoded. Returns false if the record does not fit.
  bool add(Section section, std::string_view owner, DnsType type, std::uint16_t ttl,
           std::string_view data);
  [[nodiscard]] std::size_t size() const { return bytes_.size(); }
  // True if an answer or authority record did not fit (RFC 2181, section 9).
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
// Returns a compression pointer to the name at `offset` in the message.
[[nodiscard]] std::string name_pointer(std::size_t offset);

}  // namespace gossipod::app::agent::dns
