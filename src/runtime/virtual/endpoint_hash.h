// EndpointHash: for finding things by endpoint. The tables it is used for are only searched, never
// walked through: their order means nothing.
#pragma once

#include <gossipod/endpoint.h>

#include <bit>

#include "base/hash.h"

namespace gossipod::runtime {

struct EndpointHash {
  std::size_t operator()(const Endpoint& endpoint) const noexcept {
    const auto [high, low] = std::bit_cast<std::array<std::uint64_t, 2>>(endpoint.ip);
    return split_mix(split_mix(high ^ endpoint.port) ^ low);
  }
};

}  // namespace gossipod::runtime
