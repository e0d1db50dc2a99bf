// Ring: all live members, ordered cyclically by a hash of their names. Members with the same member
// list compute the same neighbours without communicating.
//
// The hash must never change, or different releases in one cluster would disagree on neighbours.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "swim/common/digest.h"
#include "swim/members/member_table.h"

namespace gossipod::swim {

// The distance from one member forward to another in the ring.
[[nodiscard]] constexpr std::uint64_t ring_distance(std::string_view from, std::string_view to) {
  return common_hash(to) - common_hash(from);
}

// Writes to `out` the `count` nearest members after `name` that satisfy `wanted`, nearest
// first.
template <class Wanted>
void find_neighbours(const MemberTable& table, std::string_view name, std::size_t count,
                     Wanted wanted, std::vector<MemberIndex>& out) {
  struct Near {
    std::uint64_t distance = 0;
    MemberIndex member;
  };
  std::vector<Near> nearest;
  nearest.reserve(count + 1);
  // In table order, which reads memory sequentially.
  for (std::uint32_t place = 0; place < table.slots(); ++place) {
    const MemberIndex member{place};
    if (!table[member].identity) continue;
    const std::string_view other = table[member].identity->name();
    const std::uint64_t distance = ring_distance(name, other);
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
