#include "swim/state/change_log.h"

#include <algorithm>

namespace gossipod::swim {

void ChangeLog::reset(std::uint64_t version) {
  std::vector<Entry>{}.swap(entries_);
  oldest_ = version;
}

void ChangeLog::add(const State& map, std::span<const KeyChange> changes) {
  // The log may take a quarter of the memory of its map, and a small map has room for a few keys.
  const std::size_t bytes_max = std::max<std::size_t>(1024, map.bytes() / 4);
  const std::uint64_t version = map.stamp().version;
  std::size_t bytes = 0;
  for (const KeyChange& change : changes) bytes += sizeof(Entry) + change.key.size();
  if (bytes > bytes_max) return reset(version);

  std::erase_if(entries_, [&](const Entry& entry) {
    return std::ranges::binary_search(changes, std::string_view{entry.key}, {}, &KeyChange::key);
  });
  auto kept = entries_.end();
  for (; kept != entries_.begin(); --kept) {
    const Entry& older = *(kept - 1);
    bytes += sizeof(Entry) + older.key.size();
    if (bytes <= bytes_max) continue;
    oldest_ = older.version;
    break;
  }
  entries_.erase(entries_.begin(), kept);
  for (const KeyChange& change : changes) entries_.push_back({version, std::string{change.key}});
}

std::optional<std::vector<KeyChange>> ChangeLog::since(const State& map,
                                                       std::uint64_t version) const {
  if (version < oldest_) return std::nullopt;
  std::vector<KeyChange> changes;
  for (auto entry = entries_.rbegin(); entry != entries_.rend() && entry->version > version;
       ++entry) {
    KeyChange& change = changes.emplace_back(KeyChange{entry->key, std::nullopt});
    if (const auto found = map.find(entry->key); found != map.end()) change.value = (*found).value;
  }
  std::ranges::sort(changes, {}, &KeyChange::key);
  return changes;
}

}  // namespace gossipod::swim
