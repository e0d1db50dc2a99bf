// Compares the serial numbers of frames, which wrap around.
#pragma once

#include <concepts>
#include <type_traits>

namespace gossipod::swim {

template <std::unsigned_integral Serial>
[[nodiscard]] bool is_at_or_after(Serial serial, Serial other) {
  return static_cast<std::make_signed_t<Serial>>(serial - other) >= 0;
}

}  // namespace gossipod::swim
