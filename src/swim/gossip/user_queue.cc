#include "swim/gossip/user_queue.h"

#include <gossipod/limits.h>
#include <algorithm>

namespace gossipod::swim {

std::optional<std::uint32_t> UserQueue::add(Bytes payload, std::size_t bytes_max,
                                            std::int64_t broadcast, const Provenance& provenance) {
  if (bytes_ + payload.size() > bytes_max) return std::nullopt;
  if (size() >= limits::user_broadcasts_max) return std::nullopt;  // they may be empty
  bytes_ += payload.size();
  return entries_.add({{payload.begin(), payload.end()},
                       broadcast,
                       provenance,
                       broadcast != 0 && has_short_mark(broadcast, payload)});
}

void UserQueue::remove(std::uint32_t slot) {
  bytes_ -= entries_[slot].payload.size();
  entries_.release(slot) = {};
}

bool UserQueue::add_to(wire::PacketBuilder& packet, std::uint32_t slot, const PacketTrace* trace,
                       const Listener& to) {
  const Entry& entry = entries_[slot];
  // Both or neither: the item's length leaves room for the two.
  if (packet.parts() + 2 > limits::compound_parts_max) return false;
  if (entry.broadcast == 0) return names_.add_own(packet, entry.payload, trace);
  return names_.add_broadcast(
      packet, entry.broadcast,
      mark_of(entry.broadcast, to.compares && entry.short_mark, to.now, entry.provenance),
      entry.payload, trace);
}

std::size_t UserQueue::take_from(Delegate& delegate, wire::PacketBuilder& packet,
                                 std::size_t bytes_max, const PacketTrace* trace) {
  const std::size_t room = packet.room();
  std::size_t used = 0;
  while (used + 1 < bytes_max && packet.room() > 1) {  // one byte is for the type
    const std::size_t most = std::min(packet.room(), bytes_max - used) - 1;
    const Bytes payload = delegate.next_broadcast(most);
    // A delegate that ignores the limit is not listened to.
    if (payload.data() == nullptr || payload.size() > most ||
        !names_.add_own(packet, payload, trace)) {
      break;
    }
    used = std::min(room - packet.room(), bytes_max);
  }
  return used;
}

std::uint32_t UserQueue::limit_of(std::uint32_t slot, std::uint32_t claims_limit,
                                  const Listener& to) const {
  const Entry& entry = entries_[slot];
  if (entry.broadcast == 0) return claims_limit;
  return to.repairs_quickly && !entry.often ? told_where_mended : claims_limit + claims_limit / 2;
}

}  // namespace gossipod::swim
