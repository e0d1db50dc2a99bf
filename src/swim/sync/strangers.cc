#include "swim/sync/strangers.h"

#include <gossipod/limits.h>

namespace gossipod::swim {
namespace {

constexpr int intervals_after_start = 10;
constexpr Duration wait_for_gossip = std::chrono::milliseconds{300};

}  // namespace

void Strangers::on_ping(TimePoint now, const Endpoint& sender, const wire::Ping& ping) {
  const Config& config = context_.config;
  const bool is_new = now - context_.started < intervals_after_start * config.probing_interval;
  if ((!is_new && table_.live() > 1) || join_at_ != never) return;
  if (ping.node != local_identity()->name()) return;
  if (ping.source_node.empty() || ping.source_node.size() > limits::name_bytes_max) return;
  if (table_.find(ping.source_node) || config.answer_members_only || !config.allows(sender)) return;
  endpoint_ = sender;
  name_ = ping.source_node;
  has_address_ = ping.source_port != 0;
  join_at_ = now + wait_for_gossip;
}

void Strangers::on_deadline(TimePoint now) {
  if (join_at_ > now) return;
  join_at_ = never;
  // In a mass join, every node is pinged by members that it has not heard of yet.
  if (table_.find(name_) || context_.leaving || phase_.in_a_crowd || !joins_.take(now)) return;
  push_pull_.join(now, {endpoint_, name_});
  if (has_address_) return;
  transmitter_.queue(now, {.kind = Intention::Kind::indirect_ping,
                           .to = endpoint_,
                           .subject = local_identity(),
                           .sequence = transmitter_.next_sequence()});
}

}  // namespace gossipod::swim
