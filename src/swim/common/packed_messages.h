// The payload of an Event that holds several messages: each is its size, then its bytes.
#pragma once

#include <gossipod/bytes.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <vector>

namespace gossipod::swim {

inline constexpr std::size_t packed_header_bytes = sizeof(std::uint32_t);

inline void pack_message(std::vector<std::uint8_t>& packed, Bytes message) {
  const auto size = static_cast<std::uint32_t>(message.size());
  const auto* const header = reinterpret_cast<const std::uint8_t*>(&size);
  packed.insert(packed.end(), header, header + packed_header_bytes);
  packed.insert(packed.end(), message.begin(), message.end());
}

[[nodiscard]] inline Bytes first_packed_message(Bytes packed) {
  std::uint32_t size = 0;
  std::memcpy(&size, packed.data(), packed_header_bytes);
  return packed.subspan(packed_header_bytes, size);
}

}  // namespace gossipod::swim
