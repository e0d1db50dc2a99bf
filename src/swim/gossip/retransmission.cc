// Retransmission of updates that a peer has missed and that have left the gossip queue. It sends
// the member's current state under the name of the original reporter. Under this node's name, a
// death declared on one side of a partition would appear to come from the other side.
#include <bit>

#include "swim/gossip/dissemination.h"

namespace gossipod::swim {

RecentChanges::Set Dissemination::not_queued(const RecentChanges& changes, RecentChanges::Set some,
                                             std::optional<MemberIndex> missed_by) {
  RecentChanges::Set left = 0;
  for (; some != 0; some &= some - 1) {
    const auto age = static_cast<std::size_t>(std::countr_zero(some));
    const MemberIndex about = changes[age].member;
    const Row& row = table_[about];
    if (row.told != no_slot) {
      Item& item = items_[row.told];
      if (missed_by) item.knows &= ~bit_of(*missed_by, item);
    } else if (row.identity) {
      left |= RecentChanges::Set{1} << age;
    }
  }
  return left;
}

std::size_t Dissemination::retransmit(TimePoint now, wire::PacketBuilder& packet,
                                      const RecentChanges& changes, RecentChanges::Set some,
                                      std::optional<MemberIndex> to, const PacketTrace* trace) {
  std::size_t added = 0;
  for (RecentChanges::Set left = some; left != 0; left &= left - 1) {
    const auto age = static_cast<std::size_t>(std::countr_zero(left));
    const MemberIndex about = changes[age].member;
    std::size_t latest = 0;
    while (changes[latest].member != about) ++latest;
    if (latest != age && (some >> latest & 1) != 0) continue;  // already sent
    const Row& row = table_[about];
    Item item{.ref = row.identity, .about = about.value(), .incarnation = row.incarnation};
    const MemberState state = row.shared_state();
    if (state != MemberState::alive) {
      const bool asks = state == MemberState::suspect ||
                        (state == MemberState::dead && now - row.changed > dead_for_long);
      item.kind = asks ? Kind::suspect : Kind::dead;
      if (row.state != MemberState::left) item.ref = changes[latest].accuser;
      if (!item.ref) continue;
      item.removed = row.removed;
    } else if (about == to) {
      continue;
    }
    added += add_to(packet, item, trace) ? 1 : 0;
  }
  return added;
}

}  // namespace gossipod::swim
