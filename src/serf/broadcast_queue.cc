#include "serf/broadcast_queue.h"

#include <gossipod/limits.h>

#include <algorithm>

#include "base/secret.h"

namespace gossipod::serf {

bool BroadcastQueue::add(std::string message, std::function<void()> on_sent, TimePoint deadline,
                         std::optional<Sending> sending, TimePoint now) {
  const bool full = size() >= limits::serf_queue_max;
  shrink_to(limits::serf_queue_max - 1);
  waiting_[{0, ++added_}] = {std::move(message), std::move(on_sent), deadline, std::move(sending),
                             now};
  first_deadline_ = std::min(first_deadline_, deadline);
  return !full;
}

void BroadcastQueue::mark_complete(const std::function<bool(Bytes)>& is_complete) {
  for (Items* items : {&waiting_, &in_packet_}) {
    for (auto& [key, item] : *items)
      item.complete = item.complete || is_complete(as_bytes(item.message));
  }
}

void BroadcastQueue::release_waiters() {
  for (Items* items : {&waiting_, &in_packet_}) {
    for (auto& [key, item] : *items) {
      if (item.on_sent) std::exchange(item.on_sent, nullptr)();
    }
  }
}

void BroadcastQueue::expire(TimePoint now) {
  if (now < first_deadline_) return;
  first_deadline_ = never;
  for (Items* items : {&waiting_, &in_packet_}) {
    std::erase_if(*items, [&](const auto& one) { return one.second.deadline <= now; });
    for (const auto& [key, item] : *items)
      first_deadline_ = std::min(first_deadline_, item.deadline);
  }
}

void BroadcastQueue::shrink_to(std::size_t most) {
  while (size() > most && !waiting_.empty()) waiting_.erase(std::prev(waiting_.end()));
}

void BroadcastQueue::begin_packet(Tenure receiver) {
  receiver_ = receiver;
  waiting_.merge(in_packet_);
  wipe(current_);  // it may be a query that carries a key
}

Bytes BroadcastQueue::next(std::size_t room, std::uint32_t limit, bool spare, TimePoint now,
                           const Endpoint& self) {
  while (!is_short() && !waiting_.empty() && waiting_.rbegin()->first.first >= limit) {
    waiting_.erase(std::prev(waiting_.end()));
  }
  std::size_t too_large = 0;
  for (auto following = waiting_.begin(); following != waiting_.end();) {
    const auto at = following++;
    Item& item = at->second;
    if (at->first.first >= limit && !spare) break;
    if (item.added_at < receiver_.member_since) continue;
    if (item.message.size() + (item.sending ? item.sending->trailer_bytes_max() : 0) > room) {
      if (order_ == Order::arrival || ++too_large == scan_max) break;
      continue;
    }
    wipe(current_);
    current_ = item.message;
    if (item.sending) append_age(current_, now, *item.sending, self);
    // A needless transmission still counts, so that a message does not outlast later ones.
    const bool is_needed = !item.complete || item.added_at < receiver_.known_alive_since;
    const std::uint32_t transmits = ++item.transmits;
    if (transmits >= limit && item.on_sent) std::exchange(item.on_sent, nullptr)();
    auto taken = waiting_.extract(at);
    if (order_ == Order::fewest_transmits) taken.key().first = transmits;
    if (transmits < limit + (is_short() ? extra_transmits : 0)) in_packet_.insert(std::move(taken));
    if (is_needed) return as_bytes(current_);
  }
  return {};
}

}  // namespace gossipod::serf
