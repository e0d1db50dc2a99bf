// The age of a gossiped message on the wire: milliseconds plus one, or 0 if it is unknown. Unlike a
// time, it needs no common clock.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

namespace gossipod::wire {

[[nodiscard]] constexpr std::uint32_t encode_age(TimePoint now, std::optional<TimePoint> sent_at) {
  if (!sent_at) return 0;
  const std::int64_t milliseconds = (now - *sent_at) / std::chrono::milliseconds{1};
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(milliseconds + 1, 1, UINT32_MAX));
}

// Returns when the message was sent. The result is late by the time in transit.
[[nodiscard]] constexpr std::optional<TimePoint> decode_age(TimePoint arrived, std::uint32_t age) {
  if (age == 0) return std::nullopt;
  return arrived - std::chrono::milliseconds{age - 1};
}

}  // namespace gossipod::wire
