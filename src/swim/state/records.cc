#include "swim/state/records.h"

#include <utility>

namespace gossipod::swim {

wire::StateRecord notice_of(std::string_view owner, const Replica& replica) {
  return {
      .owner = owner, .stamp = replica.stamp, .bytes = static_cast<std::uint32_t>(replica.bytes())};
}

wire::StateRecord snapshot_of(std::string_view owner, const State& map) {
  wire::StateRecord record{.kind = wire::StateRecord::Kind::snapshot,
                           .owner = owner,
                           .stamp = map.stamp(),
                           .bytes = static_cast<std::uint32_t>(map.bytes())};
  record.changes.reserve(map.size());
  for (const StateEntry entry : map) record.changes.push_back({entry.key, entry.value});
  return record;
}

std::optional<wire::StateRecord> delta_of(std::string_view owner, const Replica& replica,
                                          Stamp base) {
  if (!replica.map || base.generation != replica.stamp.generation || base >= replica.stamp) {
    return std::nullopt;
  }
  auto changes = replica.log.since(*replica.map, base.version);
  if (!changes) return std::nullopt;
  wire::StateRecord record = notice_of(owner, replica);
  record.kind = wire::StateRecord::Kind::delta;
  record.base = base.version;
  record.changes = *std::move(changes);
  return record;
}

wire::PullEntry pull_entry_of(std::string_view owner, const Replica& replica) {
  using Holds = wire::PullEntry::Holds;
  // An older generation would not be accepted. If the owner runs one, this makes it refute.
  if (replica.announced.generation > replica.stamp.generation) {
    return {owner, {replica.announced.generation, 0}, Holds::nothing};
  }
  if (replica.map) return {owner, replica.stamp, Holds::map};
  return {owner, replica.stamp, replica.refused_bytes ? Holds::stamp : Holds::nothing};
}

std::optional<wire::StateRecord> record_for(const wire::PullEntry& entry, const Replica& replica) {
  using Holds = wire::PullEntry::Holds;
  const bool newer = replica.stamp > entry.stamp;
  if (wire::is_closed(replica.stamp) || (entry.holds == Holds::stamp && replica.counts())) {
    if (newer) return notice_of(entry.owner, replica);
    return std::nullopt;
  }
  const bool lacks_equal = replica.stamp == entry.stamp && entry.holds == Holds::nothing;
  if (!replica.map || (!newer && !lacks_equal)) return std::nullopt;
  if (entry.holds == Holds::map) {
    if (auto delta = delta_of(entry.owner, replica, entry.stamp)) return delta;
  }
  return snapshot_of(entry.owner, *replica.map);
}

}  // namespace gossipod::swim
