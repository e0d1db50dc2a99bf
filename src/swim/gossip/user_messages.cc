#include "swim/gossip/user_messages.h"

#include <gossipod/limits.h>

#include <string>
#include <utility>

#include "swim/gossip/broadcast_number.h"
#include "wire/codec.h"

namespace gossipod::swim {

bool UserMessages::on_mark(const Arrival& arrival, const wire::Nack& mark) {
  if (mark.broadcast == 0 && mark.broadcast_id == 0) return false;
  marked_ = {arrival.from, arrival.at, mark.broadcast,
             static_cast<std::uint32_t>(mark.broadcast_id)};
  if (marked_.id != 0) comparison_.on_short_mark(arrival.from);
  return true;
}

void UserMessages::on_message(TimePoint now, const Arrival& arrival, Bytes payload) {
  const Mark mark = std::exchange(marked_, {});
  const bool marked = mark.broadcast != 0 || mark.id != 0;
  if (!marked || mark.from != arrival.from || mark.at != arrival.at) {
    return deliver(now, arrival.from, payload, false);
  }
  const std::int64_t number = mark.id != 0 ? broadcast_number(mark.id, payload) : mark.broadcast;
  switch (known_.add(number, arrival.at)) {
    case BroadcastLog::Seen::again:
      if (const auto* known = recent_.find(number)) {
        dissemination_.on_heard(known->ticket, arrival.from);
      }
      return context_.reporter.count(Counter::broadcasts_repeated);
    case BroadcastLog::Seen::full:
      return context_.drop_overload(now);
    case BroadcastLog::Seen::first:
      break;
  }
  std::optional<Dissemination::Ticket> ticket;
  if (context_.config.relay_broadcasts && context_.config.level != Level::basic) {
    if (dissemination_.users() < limits::user_broadcasts_max / 2) {
      ticket = dissemination_.tell_user(payload, limits::user_queue_bytes_max, number);
    }
    if (ticket) {
      context_.reporter.count(Counter::broadcasts_relayed);
      dissemination_.on_heard(*ticket, arrival.from);
    } else {
      context_.drop_overload(now);
    }
  }
  keep(now, number, ticket, payload);
  deliver(now, arrival.from, payload, false);
}

void UserMessages::keep(TimePoint now, std::int64_t number,
                        const std::optional<Dissemination::Ticket>& ticket, Bytes payload) {
  if (!context_.config.eager_gossip || context_.config.level == Level::basic) return;
  recent_.add(now, number, ticket.value_or(Dissemination::Ticket{}), payload);
  while (const auto gone = recent_.poll_evicted()) {
    const bool told_rarely = comparison_.repairs_quickly() && gone->ticket.id != 0;
    if (!told_rarely || dissemination_.tell_more_often(gone->ticket)) continue;
    const auto again = dissemination_.tell_user(gone->payload, limits::user_queue_bytes_max,
                                                gone->number, Dissemination::told_where_mended);
    if (again) dissemination_.tell_more_often(*again);
  }
}

void UserMessages::deliver(TimePoint now, const Endpoint& from, Bytes payload, bool reliable) {
  context_.reporter.count(Counter::user_messages_received);
  const bool taken =
      context_.delegate != nullptr && context_.delegate->take_user_message(from, payload, reliable);
  if (taken) return;
  if (context_.tell_message(from, payload, reliable)) return;
  context_.reporter.count(Counter::user_messages_dropped);
  context_.tell_overload(now);
}

void UserMessages::send(TimePoint now, OperationId operation, const Peer& to, Bytes payload) {
  if (payload.size() + 1 > context_.packet_room) {
    return refuse(operation, payload.size(), context_.packet_room - 1);
  }
  transmitter_.queue(now, {.kind = Intention::Kind::user,
                           .to = to.endpoint,
                           .peer = known(to),
                           .subject = {},
                           .sequence = {},
                           .incarnation = {},
                           .payload = {payload.begin(), payload.end()}});
  context_.done(operation);
}

void UserMessages::send_reliable(TimePoint now, OperationId operation, const Peer& to,
                                 Bytes payload) {
  if (payload.size() > limits::user_message_max) {
    return refuse(operation, payload.size(), limits::user_message_max);
  }
  constexpr std::size_t header_bytes_max = 32;
  LargeBytes message = exchanges_.buffer(header_bytes_max + payload.size());
  wire::Writer writer{message};
  wire::encode(writer, wire::UserHeader{.length = static_cast<std::int64_t>(payload.size())});
  writer.raw(payload);
  message.resize(writer.size());
  const bool queued =
      exchanges_.send_user(now, {.kind = Exchange::Kind::user,
                                 .stream = {},
                                 .to = to.endpoint,
                                 .peer = known(to),
                                 .operation = operation,
                                 .sequence = {},
                                 .message = std::make_shared<LargeBytes>(std::move(message))});
  if (!queued) refuse(operation, payload.size(), limits::user_queue_bytes_max);
}

void UserMessages::broadcast(TimePoint now, OperationId operation, Bytes payload) {
  const std::size_t most = context_.packet_room - Dissemination::broadcast_overhead;
  if (payload.size() > most) return refuse(operation, payload.size(), most);
  std::int64_t number = 0;  // where each member hears it from us, nobody has to pass it on
  while (broadcast_id(number) == 0 && context_.config.level != Level::basic) {
    const auto id = static_cast<std::uint32_t>(context_.rng.next() >> 33);
    number = broadcast_number(id, payload);
  }
  known_.add_ours(number, now);
  const auto ticket = dissemination_.tell_user(payload, limits::user_queue_bytes_max, number);
  if (!ticket) {
    return refuse(operation, payload.size(), limits::user_queue_bytes_max);
  }
  if (number != 0) keep(now, number, ticket, payload);
  context_.reporter.count(Counter::user_messages_sent);
  context_.done(operation);
}

IdentityRef UserMessages::known(const Peer& peer) const {
  if (const auto member = table_.find(peer.name)) return table_[*member].identity;
  return {};
}

void UserMessages::refuse(OperationId operation, std::size_t bytes, std::size_t bytes_max) {
  context_.done(operation, Error{Errc::too_large, "data",
                                 std::to_string(bytes) + " bytes; at most " +
                                     std::to_string(bytes_max) + " fit"});
}

}  // namespace gossipod::swim
