#include "serf/broadcast_queue.h"

#include <gossipod/limits.h>

#include <algorithm>

#include "base/secret.h"

namespace gossipod::serf {

bool BroadcastQueue::add(std::string message, std::function<void()> on_sent, TimePoint deadline,
                         std::optional<Sending> sending) {
  const bool full = size() >= limits::serf_queue_max;
  shrink_to(limits::serf_queue_max - 1);
  waiting_[{0, ++added_}] = {std::move(message), std::move(on_sent), deadline, std::move(sending)};
  first_deadline_ = std::min(first_deadline_, deadline);
  return !full;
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
  wipe(current_);  // it may be a query that carries a key
  first_deadline_ = never;
  for (Items* items : {&waiting_, &in_packet_}) {
    std::erase_if(*items, [&](const auto& one) { return one.second.deadline <= now; });
    for (const auto& [key, item] : *items)
      first_deadline_ = std::min(first_deadline_, item.deadline);
  }
}

void BroadcastQueue::for_each(const std::function<void(Bytes)>& visit) const {
  for (const Items* items : {&waiting_, &in_packet_})
    for (const auto& [order, item] : *items) visit(as_bytes(item.message));
}

void BroadcastQueue::remove_if(const std::function<bool(Bytes)>& matches) {
  for (Items* items : {&waiting_, &in_packet_})
    std::erase_if(*items, [&](const auto& one) { return matches(as_bytes(one.second.message)); });
}

void BroadcastQueue::shrink_to(std::size_t most) {
  while (size() > most && !waiting_.empty()) waiting_.erase(std::prev(waiting_.end()));
}

void BroadcastQueue::begin_packet() { waiting_.merge(in_packet_); }

Bytes BroadcastQueue::next(std::size_t room, std::uint32_t limit, bool spare, TimePoint now,
                           const Endpoint& self) {
  while (!is_short() && !waiting_.empty() && waiting_.rbegin()->first.first >= limit) {
    waiting_.erase(std::prev(waiting_.end()));
  }
  auto at = waiting_.begin();
  for (std::size_t seen = 0; at != waiting_.end() && seen < scan_max; ++at, ++seen) {
    if (at->first.first >= limit && !spare) break;
    const std::optional<Sending>& sending = at->second.sending;
    if (at->second.message.size() + (sending ? sending->trailer_bytes_max() : 0) > room) continue;
    auto taken = waiting_.extract(at);
    Item& item = taken.mapped();
    wipe(current_);
    current_ = item.message;
    if (item.sending) append_age(current_, now, *item.sending, self);
    const std::uint32_t transmits = ++taken.key().first;
    if (transmits >= limit && item.on_sent) std::exchange(item.on_sent, nullptr)();
    if (transmits < limit + (is_short() ? extra_transmits : 0)) in_packet_.insert(std::move(taken));
    return as_bytes(current_);
  }
  return {};
}

}  // namespace gossipod::serf
