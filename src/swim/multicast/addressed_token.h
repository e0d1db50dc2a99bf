// The token in an origin's frames: a 16-bit hash of the receiver's name, and the lower 16 bits of
// the origin's number for it. The hash keeps another process at the receiver's address from
// taking its messages. The ack has 16 other bits of the hash, so two names must agree in 32.
#pragma once

#include <cstdint>
#include <string_view>

#include "swim/common/digest.h"

namespace gossipod::swim {

inline constexpr std::uint32_t token_number_mask = 0xffff;

[[nodiscard]] constexpr std::uint32_t addressed_token(std::uint32_t number, std::string_view name) {
  return static_cast<std::uint32_t>(common_hash(name) >> 48U << 16U) | (number & token_number_mask);
}

[[nodiscard]] constexpr std::uint32_t ack_token(std::uint32_t token, std::string_view name) {
  return static_cast<std::uint32_t>(common_hash(name) >> 32U << 16U) | (token & token_number_mask);
}

[[nodiscard]] constexpr bool is_token_of(std::uint32_t token, std::string_view name) {
  return token == addressed_token(token, name);
}

}  // namespace gossipod::swim
