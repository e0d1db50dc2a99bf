// A number from a loop's entropy, for seeds and tokens.
#pragma once

#include <gossipod/loop.h>

#include <array>
#include <bit>
#include <cstdint>

namespace gossipod::runtime {

[[nodiscard]] inline std::uint64_t random_number(Entropy& entropy) {
  std::array<std::uint8_t, sizeof(std::uint64_t)> bytes{};
  entropy.fill(bytes);
  return std::bit_cast<std::uint64_t>(bytes);
}

}  // namespace gossipod::runtime
