// Unkeyed hash functions. Members compare their results, so they must never change.
#pragma once

#include <cstdint>
#include <string_view>

namespace gossipod {

inline constexpr std::uint64_t golden_ratio = 0x9e37'79b9'7f4a'7c15u;

// FNV-1a with 64 bits.
[[nodiscard]] constexpr std::uint64_t fnv(std::string_view text) {
  std::uint64_t hash = 0xcbf2'9ce4'8422'2325U;
  for (const char byte : text) hash = (hash ^ static_cast<std::uint8_t>(byte)) * 0x100'0000'01b3U;
  return hash;
}

// The output function of SplitMix64.
[[nodiscard]] constexpr std::uint64_t split_mix(std::uint64_t x) {
  x = (x ^ (x >> 30)) * 0xbf58'476d'1ce4'e5b9u;
  x = (x ^ (x >> 27)) * 0x94d0'49bb'1331'11ebu;
  return x ^ (x >> 31);
}

}  // namespace gossipod
