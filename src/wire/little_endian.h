// Unsigned numbers of up to eight bytes, with the least significant byte first.
#pragma once

#include <gossipod/bytes.h>

#include <cstddef>
#include <cstdint>

namespace gossipod::wire {

[[nodiscard]] inline std::uint64_t read_little_endian(Bytes bytes) {
  std::uint64_t value = 0;
  for (std::size_t i = bytes.size(); i > 0; --i) value = value << 8U | bytes[i - 1];
  return value;
}

inline void write_little_endian(MutableBytes bytes, std::uint64_t value) {
  for (std::uint8_t& byte : bytes) {
    byte = static_cast<std::uint8_t>(value);
    value >>= 8U;
  }
}

}  // namespace gossipod::wire
