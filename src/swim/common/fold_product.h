// Mixes hash bits by folding a 128-bit product into 64 bits.
#pragma once

#include <cstdint>

namespace gossipod::swim {

// Long multiplication with 32-bit digits, for compilers without 128-bit integers.
[[nodiscard]] constexpr std::uint64_t fold_product_by_halves(std::uint64_t a, std::uint64_t b) {
  constexpr std::uint64_t half = 0xffff'ffff;
  const std::uint64_t low = (a & half) * (b & half);
  const std::uint64_t first = (a >> 32) * (b & half) + (low >> 32);
  const std::uint64_t second = (a & half) * (b >> 32) + (first & half);
  const std::uint64_t high = (a >> 32) * (b >> 32) + (first >> 32) + (second >> 32);
  return high ^ (second << 32 | (low & half));
}

[[nodiscard]] constexpr std::uint64_t fold_product(std::uint64_t a, std::uint64_t b) {
#ifdef __SIZEOF_INT128__
  __extension__ using Wide = unsigned __int128;
  const Wide product = static_cast<Wide>(a) * b;
  return static_cast<std::uint64_t>(product) ^ static_cast<std::uint64_t>(product >> 64);
#else
  return fold_product_by_halves(a, b);
#endif
}

}  // namespace gossipod::swim
