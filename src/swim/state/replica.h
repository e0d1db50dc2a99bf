// Replica: what this node knows of the replicated map of one live member, which may be itself.
#pragma once

#include <gossipod/state.h>
#include <gossipod/time.h>

#include <cstdint>
#include <optional>

#include "swim/state/change_log.h"
#include "swim/state/pull_source.h"
#include "wire/state_frame.h"

namespace gossipod::swim {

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
