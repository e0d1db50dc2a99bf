#include "swim/gossip/recent_broadcasts.h"

#include <algorithm>

#include "swim/gossip/broadcast_number.h"

namespace gossipod::swim {
std::vector<RecentBroadcasts::Kept> RecentBroadcasts::add(TimePoint now, std::int64_t number,
                                                          const Dissemination::Ticket& ticket,
                                                          Bytes payload,
                                                          const Provenance& provenance) {
  expire(now);
  std::vector<Kept> evicted;
  while (!kept_.empty() && (kept_.size() >= most || bytes_ + payload.size() > bytes_most)) {
    evicted.insert(evicted.begin(), kept_.front());
    drop_oldest();
  }
  kept_.push_back({number, now, ticket, {payload.begin(), payload.end()}, provenance});
  bytes_ += payload.size();
  return evicted;
}

const RecentBroadcasts::Kept* RecentBroadcasts::find(std::int64_t number) const {
  const auto one = std::ranges::find(kept_, number, &Kept::number);
  return one == kept_.end() ? nullptr : &*one;
}

Bytes RecentBroadcasts::ids(TimePoint now) {
  expire(now);
  std::size_t size = 0;
  for (const Kept& one : kept_) {
    const auto id = to_bytes(broadcast_id(one.number));
    size = static_cast<std::size_t>(std::ranges::copy(id, ids_.begin() + size).out - ids_.begin());
  }
  return Bytes{ids_}.first(size);
}

Bytes RecentBroadcasts::ids_or_none(TimePoint now) {
  const Bytes some = ids(now);
  if (!some.empty()) return some;
  std::fill_n(ids_.begin(), id_bytes, std::uint8_t{0});
  return Bytes{ids_}.first(id_bytes);
}

RecentBroadcasts::Difference RecentBroadcasts::compare(TimePoint now, Bytes theirs) {
  expire(now);
  Difference difference{.first = dropped_};
  difference.they_lack = static_cast<Set>((1u << kept_.size()) - 1);
  const std::size_t count = std::min(theirs.size() / id_bytes, most);
  for (std::size_t i = 0; i < count; ++i) {
    const std::uint32_t id = from_bytes(theirs.subspan(i * id_bytes).first<id_bytes>());
    const auto ours =
        std::ranges::find(kept_, id, [](const Kept& one) { return broadcast_id(one.number); });
    if (ours != kept_.end()) {
      difference.they_lack &= static_cast<Set>(~(1u << (ours - kept_.begin())));
    } else if (id != 0 && !difference.we_lack) {
      difference.we_lack = !log_.knows_lately(id);
    }
  }
  return difference;
}

void RecentBroadcasts::expire(TimePoint now) {
  while (!kept_.empty() && now - kept_.front().at > kept_for) drop_oldest();
}

void RecentBroadcasts::drop_oldest() {
  bytes_ -= kept_.front().payload.size();
  kept_.erase(kept_.begin());
  ++dropped_;
}

}  // namespace gossipod::swim
