#include "serf/broadcaster.h"

#include <algorithm>

namespace gossipod::serf {

bool Broadcaster::sends_directly() const {
  return context_.node.uses_multicast() &&
         context_.node.live_members() <= limits::serf_told_directly_max;
}

Result<void> Broadcaster::send(const std::string& message, LamportTime ltime, TimePoint deadline,
                               std::optional<TimePoint> admitted_at) {
  const TimePoint now = context_.now;
  if (!context_.node.uses_multicast()) {
    context_.enqueue(queue_, as_bytes(message), {}, deadline, Sending{now});
    return {};
  }
  // An occasional message is gossiped too, which masks a lost packet without a timeout.
  const bool quiet =
      context_.last_message_at <= now - context_.config.gossip_interval && queue_.is_short();
  return context_.node.multicast(now, as_bytes(message),
                                 {.deadline = deadline,
                                  .also_gossip = quiet,
                                  .sink = this,
                                  .tag = ltime,
                                  .admitted_at = admitted_at});
}

void Broadcaster::add_copy(TimePoint now, const swim::GossipCopy& copy, LamportTime ltime) {
  context_.now = now;
  const Bytes message = copy.payload;
  const Sending sending{.at = copy.accepted, .by_multicast = true, .id = copy.id};
  if (!context_.can_gossip(message, sending)) return;
  context_.enqueue(queue_, message, {}, copy.deadline, sending);
  // Gossip is slower than the direct path, and more messages would be too old when they are sent.
  if (sends_directly() || !reachable_) queue_.shrink_to(limits::serf_history);
  if (!sends_directly()) return;
  if (waiting_.size() >= limits::serf_history) waiting_.pop_front();
  waiting_.push_back({std::string{as_text(message)}, ltime, copy.deadline, sending});
}

void Broadcaster::flush() {
  if (queue_.size() >= check_from && check_at_ <= context_.now) check_reachability();
  if (waiting_.empty() || !rate_.covers(context_.now)) return;
  flushed_at_ = context_.now;
  const std::vector<const swim::Identity*> members = context_.node.members_without_multicast();
  if (members.empty()) return waiting_.clear();
  for (; !waiting_.empty(); waiting_.pop_front()) {
    if (waiting_.front().deadline <= context_.now) continue;
    if (!rate_.take(context_.now)) return;
    std::string& message = waiting_.front().message;
    if (const auto sending = context_.fitting(as_bytes(message), waiting_.front().sending)) {
      append_age(message, context_.now, *sending, context_.endpoint());
    }
    for (const swim::Identity* member : members) {
      context_.node.send(context_.now, 0, {member->endpoint(), member->name()}, as_bytes(message));
    }
  }
}

// A member behind a firewall that blocks UDP sends no acks either, and TCP pings keep it alive.
// Backpressure cannot help it, so that applies only while one of the members answers a UDP ping.
void Broadcaster::check_reachability() {
  const std::vector<const swim::Identity*> members = context_.node.members_without_multicast();
  check_at_ = members.empty() ? context_.now + check_interval : never;
  if (members.empty()) return;
  const auto on_result = [this, count = members.size()](const Result<void>& answered) {
    failed_checks_ = answered ? 0 : failed_checks_ + 1;
    reachable_ = failed_checks_ < std::max(failed_checks_min, count);
    if (!answered) ++checked_;
    check_at_ = context_.now + (answered || !reachable_ ? check_interval : Duration{0});
  };
  context_.node.ping(context_.now, context_.operation(on_result),
                     members[checked_ % members.size()]->name());
}

TimePoint Broadcaster::next_deadline() const {
  return waiting_.empty() ? never : flushed_at_ + gap;
}

bool Broadcaster::is_overloaded(LamportTime ltime) const {
  // A push-pull can overtake the direct messages that are on their way.
  const std::size_t lead_max = limits::serf_history - (sends_directly() ? burst : 0);
  // The gossip queue can drain faster than the direct path, which then would drop its oldest.
  const bool direct_lags = !waiting_.empty() && ltime - waiting_.front().ltime >= lead_max;
  if ((queue_.size() < lead_max && !direct_lags) || context_.node.live_members() <= 1) return false;
  if (!context_.node.uses_multicast()) return true;
  if (!context_.node.needs_gossip() || !reachable_) return false;
  return !sends_directly() || direct_lags;
}

}  // namespace gossipod::serf
