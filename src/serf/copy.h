// Copy: how one copy of an event or a query has reached this node, and what it shows of its age.
#pragma once

#include <gossipod/time.h>

#include <cstdint>
#include <optional>

#include "serf/message_age.h"

namespace gossipod::serf {

enum class Path : std::uint8_t { local, gossip, push_pull, multicast };

struct Copy {
  Path path = Path::gossip;
  std::optional<AgeTrailer> age{};  // Serf gives none

  [[nodiscard]] static Copy of(Path path, std::optional<TimePoint> sent_at) {
    return sent_at ? Copy{path, AgeTrailer{{*sent_at}}} : Copy{path};
  }
  // See HeldCopies.
  [[nodiscard]] bool is_stale_multicast() const {
    return age && age->stale && age->sending.by_multicast;
  }
  // Without its ID, a member could neither pass the message on nor report it as missed.
  [[nodiscard]] bool is_left_to_multicast() const {
    return age && age->sending.by_multicast && (age->stale || age->sending.id.empty());
  }
  // Known unless the age is missing or stale.
  [[nodiscard]] std::optional<Sending> sending() const {
    return age && !age->stale ? std::optional{age->sending} : std::nullopt;
  }
};

}  // namespace gossipod::serf
