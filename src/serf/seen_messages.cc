#include "serf/seen_messages.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <cstddef>

#include "swim/gossip/broadcast_number.h"

namespace gossipod::serf {

// Snapshots store the mark, so it must never change.
MessageKey MessageKey::of_event(LamportTime ltime, std::string_view name, Bytes payload) {
  const auto hash = [](Bytes bytes) {
    return static_cast<std::uint32_t>(swim::broadcast_number(0, bytes));
  };
  return {ltime, (hash(as_bytes(name)) * 31U) + hash(payload)};
}

// Both bounds are those of History, which rejects whatever exceeds them.
void SeenMessages::add(MessageKey key) {
  constexpr std::size_t recent_max = limits::serf_history_bytes_max / 128;
  if (key.ltime <= through_) return;
  recent_.insert(key);
  if (key.ltime > limits::serf_history) add_through(key.ltime - limits::serf_history);
  if (recent_.size() > recent_max) add_through(recent_.begin()->ltime);
}

void SeenMessages::add_through(LamportTime ltime) {
  through_ = std::max(through_, ltime);
  recent_.erase(recent_.begin(), recent_.upper_bound({through_, UINT32_MAX}));
}

}  // namespace gossipod::serf
