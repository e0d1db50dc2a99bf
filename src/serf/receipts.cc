#include "serf/receipts.h"

#include <gossipod/limits.h>

#include "serf/codec.h"

namespace gossipod::serf {

Receipts::Key Receipts::key_of(const QueryResponse& reply) {
  return {reply.ltime, reply.id, reply.flags & kind_flags};
}

void Receipts::send(QueryResponse reply, const Member& source, TimePoint deadline) {
  reply.flags |= QueryResponse::wants_receipt;
  if (unconfirmed_.size() >= 2 * limits::serf_queries_max) unconfirmed_.erase(unconfirmed_.begin());
  unconfirmed_[key_of(reply)] = {source.name, source.endpoint, encode(reply), deadline};
  transmit(key_of(reply));
}

void Receipts::confirm(const QueryResponse& reply, const Member& sender) {
  const std::uint32_t flags = (reply.flags & kind_flags) | QueryResponse::is_receipt;
  const std::string receipt = encode(QueryResponse{reply.ltime, reply.id, {}, flags});
  context_.node.send(context_.now, 0, {sender.endpoint, sender.name}, as_bytes(receipt));
}

void Receipts::transmit(const Key& key) {
  constexpr unsigned copies_max = 10;  // 51 s with the lan profile
  const auto found = unconfirmed_.find(key);
  if (found == unconfirmed_.end()) return;
  Unconfirmed& reply = found->second;
  if (reply.deadline < context_.now || reply.copies == copies_max) {
    unconfirmed_.erase(found);
    return;
  }
  context_.node.send(context_.now, 0, {reply.endpoint, reply.source}, as_bytes(reply.message));
  const Duration delay = context_.config.gossip_interval / 2 * (1U << reply.copies++);
  context_.call_in(delay, [this, key] { transmit(key); });
}

}  // namespace gossipod::serf
