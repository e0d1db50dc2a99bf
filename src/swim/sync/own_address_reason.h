// The detail of the error that ends a join whose seed turns out to be the joining node itself.
#pragma once

#include <string_view>

namespace gossipod::swim {

inline constexpr std::string_view own_address_reason = "that is this node's own address";

}  // namespace gossipod::swim
