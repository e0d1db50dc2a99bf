#include "serf/gossip_fallback.h"

#include <gossipod/limits.h>

namespace gossipod::serf {

bool GossipFallback::sends_directly() const {
  return context_.node.uses_multicast() &&
         context_.live_members() <= limits::serf_told_directly_max;
}

void GossipFallback::add(Bytes message, LamportTime ltime, TimePoint deadline) {
  if (message.size() > context_.message_bytes_max) return;  // only a push-pull can carry it
  context_.enqueue(queue_, message, {}, deadline);
  if (!sends_directly()) return;
  // Gossip is slower than the direct path, and more messages would be too old when they are sent.
  queue_.shrink_to(limits::serf_history);
  if (waiting_.size() >= limits::serf_history) waiting_.pop_front();
  waiting_.push_back({std::string{as_text(message)}, ltime, deadline});
}

void GossipFallback::flush() {
  if (waiting_.empty() || !rate_.covers(context_.now)) return;
  flushed_at_ = context_.now;
  const std::vector<const swim::Identity*> members = context_.node.members_without_multicast();
  if (members.empty()) return waiting_.clear();
  for (; !waiting_.empty(); waiting_.pop_front()) {
    if (waiting_.front().deadline <= context_.now) continue;
    if (!rate_.take(context_.now)) return;
    for (const swim::Identity* member : members) {
      context_.node.send(context_.now, 0, {member->endpoint(), member->name()},
                         as_bytes(waiting_.front().message));
    }
  }
}

TimePoint GossipFallback::next_deadline() const {
  return waiting_.empty() ? never : flushed_at_ + gap;
}

bool GossipFallback::is_overloaded(LamportTime ltime) const {
  if (queue_.size() < limits::serf_history || context_.live_members() <= 1) return false;
  if (!context_.node.uses_multicast()) return true;
  if (!context_.node.needs_gossip()) return false;
  if (!sends_directly()) return true;
  return !waiting_.empty() && ltime - waiting_.front().ltime >= limits::serf_history;
}

}  // namespace gossipod::serf
