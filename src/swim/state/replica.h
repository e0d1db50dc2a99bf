// Replica: what this node knows of the replicated map of one live member, which may be itself.
#pragma once

#include <gossipod/state.h>
#include <gossipod/time.h>

#include <cstdint>
#include <optional>

#include "swim/state/change_log.h"
#include "wire/state_frame.h"

namespace gossipod::swim {

enum class PullKind : std::uint8_t {
  fetch,       // lists the maps that are known to be outdated
  check,       // carries only the digest, where pings cannot compare it
  comparison,  // lists all members, after a digest differed or for sync_state()
};

// A member as the other side of this node's pulls.
struct PullSource {
  TimePoint asked_at = TimePoint::min();  // the start of the last pull
  TimePoint retry_at = TimePoint::min();  // no pull starts before this
  std::uint64_t compared = 0;             // the local digest that it was last shown in full
  std::optional<PullKind> planned{};
  std::uint8_t failures = 0;  // pulls in a row that failed, or did not bring its own map
  std::uint8_t errors = 0;    // those of them without a valid response
  bool stalled = false;       // the last pull failed after a long wait
};

struct Replica {
  // Whether the member runs with replicated state.
  enum class Support : std::uint8_t {
    unknown,  // it is being asked by UDP
    silent,   // it did not respond, and is being asked by TCP
    no,
    yes,
  };

  bool live = false;
  Support support = Support::no;
  bool doubted = false;             // it has a map, but its last ack had no digest
  bool reported_stateless = false;  // by another member; counts only while the support is open
  Stamp stamp{};      // of the last map that was accepted; nothing older is accepted again
  Stamp announced{};  // the highest that this node has heard of; at least `stamp`
  std::optional<State> map{};
  std::optional<std::uint32_t> refused_bytes{};  // its size, if it exceeds Config::state_bytes
  ChangeLog log{};

  // The search for this map since it last advanced.
  TimePoint fetch_at{};   // the earliest time to ask its owner
  TimePoint detour_at{};  // the earliest time to ask another member
  std::uint8_t detours = 0;

  TimePoint ping_at = never;  // see SupportFinder
  PullSource source{};

  [[nodiscard]] bool is_support_open() const {
    return support == Support::unknown || support == Support::silent;
  }
  // True if the stamp is part of the digest.
  [[nodiscard]] bool counts() const { return map || refused_bytes; }
  [[nodiscard]] std::size_t bytes() const { return map ? map->bytes() : refused_bytes.value_or(0); }
  // True if a pull is needed.
  [[nodiscard]] bool is_wanted() const {
    return support == Support::yes && (doubted || !counts() || stamp < announced);
  }
};

}  // namespace gossipod::swim
