#include "serf/history.h"

#include <gossipod/limits.h>

#include <algorithm>

#include "swim/gossip/broadcast_number.h"

namespace gossipod::serf {
namespace {

constexpr std::size_t ring_size = limits::serf_early_max;

// It differs between laps of the ring, and is never 0.
std::uint8_t mark_of(LamportTime ltime) {
  return static_cast<std::uint8_t>(ltime / ring_size % UINT8_MAX + 1);
}

}  // namespace

std::size_t History::cost(const Item& item) {
  constexpr std::size_t overhead = 128;
  return overhead + item.first.size() + item.second.size();
}

History::Verdict History::add(LamportTime clock, LamportTime ltime, std::string_view name,
                              std::string_view payload, const Copy& copy, bool wanted) {
  const Path path = copy.path;
  const bool multicast = path == Path::multicast;
  if (clock > limits::serf_history) kept_from_ = std::max(kept_from_, clock - limits::serf_history);
  if (multicast || path == Path::local) note_reliable(ltime);
  const auto early = [&] {
    const auto name_hash = static_cast<std::uint32_t>(swim::broadcast_number(0, as_bytes(name)));
    return Early{ltime, swim::broadcast_number(name_hash, as_bytes(payload))};
  };
  if (multicast && !early_.empty() && early_.erase(early()) > 0) return {};
  if (ltime < kept_from_) {
    const bool is_spare = was_reliable(ltime) || (copy.age && copy.age->sending.by_multicast);
    return {.deliver = multicast, .too_old = wanted && !is_spare};
  }

  auto& slot = slots_[ltime];
  const auto [at, first] = slot.try_emplace(Item{name, payload});
  Seen& seen = at->second;
  // Each push-pull can make an event look older, which must not accumulate.
  if (const auto sending = copy.sending(); sending && (path != Path::push_pull || !seen.sent_at)) {
    seen.sent_at = std::min(seen.sent_at.value_or(never), sending->at);
  }
  // Members without multicast depend on every member forwarding the gossiped copy.
  const Verdict verdict{.deliver = wanted && (multicast || !seen.delivered),
                        .forward = path == Path::gossip && !seen.forwarded,
                        .shares_ltime = slot.size() > 1,
                        .is_first_copy = first};
  seen.delivered = seen.delivered || wanted;
  seen.forwarded = seen.forwarded || verdict.forward || (first && !multicast);
  if (first) {
    bytes_ += cost(at->first);
    drop_old_slots();
  }
  if (verdict.deliver && (path == Path::gossip || path == Path::push_pull)) {
    early_.insert(early());
    if (early_.size() > limits::serf_early_max) early_.erase(early_.begin());
  }
  return verdict;
}

std::optional<TimePoint> History::sent_at(LamportTime ltime, std::string_view name,
                                          std::string_view payload) const {
  const auto slot = slots_.find(ltime);
  if (slot == slots_.end()) return std::nullopt;
  const auto found = slot->second.find(Item{name, payload});
  return found == slot->second.end() ? std::nullopt : found->second.sent_at;
}

void History::note_reliable(LamportTime ltime) {
  const auto at = static_cast<std::size_t>(ltime % ring_size);
  if (at >= reliable_.size()) reliable_.resize(at + 1);
  reliable_[at] = mark_of(ltime);
}

bool History::was_reliable(LamportTime ltime) const {
  const auto at = static_cast<std::size_t>(ltime % ring_size);
  return at < reliable_.size() && reliable_[at] == mark_of(ltime);
}

void History::drop_old_slots() {
  while (!slots_.empty() &&
         (slots_.begin()->first < kept_from_ || bytes_ > limits::serf_history_bytes_max)) {
    const auto oldest = slots_.extract(slots_.begin());
    for (const auto& [item, seen] : oldest.mapped()) bytes_ -= cost(item);
    kept_from_ = std::max(kept_from_, oldest.key() + 1);
  }
}

}  // namespace gossipod::serf
