// PullSource: one member as the other side of this node's pulls.
#pragma once

#include <gossipod/time.h>

#include <cstdint>
#include <optional>

namespace gossipod::swim {

enum class PullKind : std::uint8_t {
  fetch,       // lists the maps that are known to be outdated
  check,       // carries only the digest, where pings cannot compare it
  comparison,  // lists all members, after a digest differed or for sync_state()
};

struct PullSource {
  TimePoint asked_at = TimePoint::min();  // the start of the last pull
  TimePoint retry_at = TimePoint::min();  // no pull starts before this
  std::uint64_t compared = 0;             // the local digest that it was last shown in full
  std::optional<PullKind> planned{};
  std::uint8_t failures = 0;  // pulls in a row that failed, or did not bring its own map
  std::uint8_t errors = 0;    // those of them without a valid response
  bool stalled = false;       // the last pull failed after a long wait
};

}  // namespace gossipod::swim
