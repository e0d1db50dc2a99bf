// Ring: all live members in the order of a hash of their names, the last before the first.
// Everybody who knows the same members finds the same neighbours, without a word.
//
// The order of hashes is the same for ever: two releases in one cluster would hold to different
// neighbours otherwise.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "swim/members/member_table.h"
#include "swim/sync/digest.h"

namespace gossipod::swim {

// How far one member is behind another in the ring.
[[nodiscard]] constexpr std::uint64_t ring_distance(std::string_view from, std::string_view to) {
  return common_hash(to) - common_hash(from);
}

enum class RingWay : std::uint8_t { after, before };

// The next `count` members after that name, or before it, for which `wanted` holds, the nearest
// first, into `out`.
template <class Wanted>
void find_neighbours(const MemberTable& table, std::string_view name, RingWay way,
                     std::size_t count, Wanted wanted, std::vector<MemberIndex>& out) {
  struct Near {
    std::uint64_t distance = 0;
    MemberIndex member;
  };
  std::vector<Near> nearest;
  nearest.reserve(count + 1);
  for (const MemberIndex member : table.order()) {
    const std::string_view other = table[member].identity->name();
    const std::uint64_t distance =
        way == RingWay::after ? ring_distance(name, other) : ring_distance(other, name);
    if (distance == 0 && other == name) continue;
    auto at = nearest.end();
    while (at != nearest.begin() && distance < std::prev(at)->distance) --at;
    if (static_cast<std::size_t>(at - nearest.begin()) == count || !wanted(member)) continue;
    nearest.insert(at, {distance, member});
    if (nearest.size() > count) nearest.pop_back();
  }
  out.clear();
  for (const Near& near : nearest) out.push_back(near.member);
}

}  // namespace gossipod::swim
