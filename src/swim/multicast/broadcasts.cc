#include "swim/multicast/broadcasts.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <utility>

#include "swim/gossip/broadcast_number.h"
#include "swim/multicast/gossip_number.h"
#include "swim/multicast/session_number.h"

namespace gossipod::swim {
namespace {

// For a broadcast that is not multicast.
std::int64_t draw_number(Rng& rng, Bytes payload) {
  while (true) {
    const auto id = static_cast<std::uint32_t>(rng.next() >> 33U);
    const std::int64_t number = broadcast_number(id, payload);
    if (id != 0 && !has_session_tag(number)) return number;
  }
}

}  // namespace

// --- Sending

Result<void> Broadcasts::broadcast(TimePoint now, Bytes payload) {
  if (payload.size() > max_bytes()) return message_too_large(payload.size(), max_bytes());
  if (uses_multicast()) {
    auto accepted = accept(now, {{.payload = payload}}, {});
    if (!accepted) return accepted;
  } else {
    const std::int64_t number = draw_number(context_.rng, payload);
    if (!gossip(now, {number, payload, {now, {}, context_.config.name}})) {
      context_.reporter.count(Counter::broadcasts_refused);
      return Error{Errc::busy, {}, "the gossip queue is full; send less"};
    }
  }
  context_.reporter.count(Counter::user_messages_sent);
  return {};
}

Result<void> Broadcasts::multicast(TimePoint now, Bytes payload, const MulticastOptions& options) {
  if (!uses_multicast()) return Error{Errc::unsupported, {}, "multicast requires eager_gossip"};
  if (payload.size() > limits::datagram_bytes_max) {
    return message_too_large(payload.size(), limits::datagram_bytes_max);
  }
  return accept(
      now,
      {{.payload = payload, .deadline = options.deadline, .content = wire::Content::layer},
       options.sink,
       options.tag},
      options);
}

std::size_t Broadcasts::credit(TimePoint now) {
  return outbox() != nullptr && drains_ == 0 && !context_.leaving ? outbox()->credit(now) : 0;
}

void Broadcasts::broadcast_admitted(TimePoint now, TimePoint admitted_at, Bytes payload) {
  GOSSIPOD_ASSERT(outbox() != nullptr && payload.size() <= max_bytes());
  outbox()->add(now, {{.payload = payload, .accepted = admitted_at}}, false);
  context_.reporter.count(Counter::user_messages_sent);
  if (outbox()->may_have_gossip()) settle(now);
}

void Broadcasts::begin_draining(TimePoint refuse_from) {
  ++drains_;
  refuses_from_ = std::min(refuses_from_, refuse_from);
}

void Broadcasts::end_draining() {
  GOSSIPOD_ASSERT(drains_ > 0);
  if (--drains_ == 0) refuses_from_ = never;
}

Multicast& Broadcasts::open_multicast() {
  MulticastReceiver& receiver = *this;
  if (!multicast_) multicast_ = std::make_unique<Multicast>(context_, table_, receiver);
  return *multicast_;
}

Result<void> Broadcasts::accept(TimePoint now, OwnMessage message,
                                const MulticastOptions& options) {
  message.accepted = options.admitted_at.value_or(now);
  Outbox& outbox = open_multicast().open_outbox(reconnect_, probes_);
  Result<void> accepted;
  if (!options.admitted_at) {
    accepted = now < refuses_from_
                   ? outbox.admit(now, message.payload.size())
                   : Error{Errc::busy, {}, "a leave is waiting for the earlier messages"};
  }
  if (accepted) {
    outbox.add(now, message, options.also_gossip);
  } else {
    context_.reporter.count(Counter::broadcasts_refused);
  }
  settle(now);
  return accepted;
}

void Broadcasts::settle(TimePoint now) {
  if (!multicast_) return;
  multicast_->watch(now);
  Outbox* const outbox = multicast_->outbox();
  if (outbox == nullptr) return;
  // The first acks were only late. Gossiping a backlog would load the link for minutes.
  if (first_copy_.id != 0 && outbox->reaches_all()) {
    dissemination_.withdraw_broadcasts(context_.config.name, std::exchange(first_copy_, {}));
  }
  while (const auto index = outbox->poll_gossip()) {
    const OwnMessage& message = outbox->message(*index);
    std::string id =
        wire::encode_message_id({outbox->session(), *index, local_identity()->endpoint()});
    if (message.content != wire::Content::layer) {
      const GossipedBroadcast copy{GossipNumber::of(outbox->session(), *index),
                                   message.payload,
                                   {message.accepted, std::move(id), context_.config.name}};
      const auto ticket = gossip(now, copy);
      if (!ticket) context_.drop_overload(now);
      if (ticket && first_copy_.id == 0 && outbox->needs_gossip()) first_copy_ = *ticket;
      continue;
    }
    const GossipCopy copy{{message.payload.begin(), message.payload.end()},
                          message.deadline,
                          message.accepted,
                          std::move(id)};
    if (message.sink != nullptr) message.sink->add_copy(now, copy, message.tag);
  }
}

std::optional<Dissemination::Ticket> Broadcasts::enqueue(const GossipedBroadcast& broadcast,
                                                         std::uint8_t transmissions) {
  Provenance provenance = broadcast.provenance;
  const std::size_t bytes = broadcast.payload.size() + UserQueue::broadcast_overhead;
  if (bytes + provenance.id_bytes() > context_.packet_room) provenance.message_id.clear();
  return dissemination_.tell_user(broadcast.payload, limits::user_queue_bytes_max, broadcast.number,
                                  transmissions, provenance);
}

std::optional<Dissemination::Ticket> Broadcasts::gossip(TimePoint now,
                                                        const GossipedBroadcast& broadcast) {
  const auto ticket = enqueue(broadcast);
  if (ticket && broadcast.number != 0) {
    log_.add_ours(broadcast.number, now);
    keep(now, broadcast, ticket);
  }
  return ticket;
}

// --- Receiving by gossip

void Broadcasts::on_marker(TimePoint now, const Arrival& arrival,
                           const wire::BroadcastMarker& marker) {
  marker_ = {arrival.from,
             arrival.at,
             marker.number,
             static_cast<std::uint32_t>(marker.short_id),
             {wire::decode_age(actual_time(arrival, now), marker.age),
              {},
              std::string{marker.origin_name}}};
  if (wire::decode_message_id(marker.message_id)) {
    marker_.provenance.message_id = as_text(marker.message_id);
  }
  if (marker_.id != 0) comparison_.on_short_mark(arrival.from);
}

bool Broadcasts::on_user_message(TimePoint now, const Arrival& arrival, Bytes payload) {
  Marker marker = std::exchange(marker_, {});
  const bool marked = marker.number != 0 || marker.id != 0;
  if (!marked || marker.from != arrival.from || marker.at != arrival.at) return false;
  const std::int64_t number = marker.id != 0 ? broadcast_number(marker.id, payload) : marker.number;
  on_gossip(now, arrival, {number, payload, std::move(marker.provenance)});
  return true;
}

void Broadcasts::on_announcement(TimePoint now, const Arrival& arrival, std::int64_t number,
                                 std::string_view name) {
  if (log_.contains(number)) return;
  announced_.add(arrival.at, arrival.from, number, name);
  const auto found = std::ranges::find(unnamed_, number, &Unnamed::number);
  if (found == unnamed_.end()) return;
  const Unnamed waiting = std::move(*found);
  unnamed_.erase(found);
  on_gossip(now, waiting.arrival, {number, waiting.payload, waiting.provenance});
}

void Broadcasts::on_gossip(TimePoint now, const Arrival& arrival, GossipedBroadcast broadcast) {
  const std::int64_t number = broadcast.number;
  const Bytes payload = broadcast.payload;
  Provenance& provenance = broadcast.provenance;
  if (log_.contains(number)) {
    if (const auto* known = recent_.find(number)) {
      dissemination_.on_heard(known->ticket, arrival.from);
    }
    return context_.reporter.count(Counter::broadcasts_repeated);
  }
  if (provenance.origin_name == wire::announced_name) {
    std::string name = announced_.take(number);
    if (name.empty()) {
      constexpr std::size_t unnamed_max = 8;  // gossip repeats those that are evicted
      if (unnamed_.size() == unnamed_max) unnamed_.erase(unnamed_.begin());
      return unnamed_.push_back({arrival, number, {payload.begin(), payload.end()}, provenance});
    }
    provenance.origin_name = std::move(name);
  }
  const auto copy = offer_to_multicast(now, broadcast);
  if (copy == Copy::ignored) return;
  if (log_.add(number, arrival.at) == BroadcastLog::Seen::full) return context_.drop_overload(now);
  forward(now, arrival.from, broadcast);
  // An earlier process of this member may have received what is older than this one.
  if (copy == Copy::unknown && provenance.sent_at.value_or(now) >= context_.started) {
    context_.deliver(
        now, {.from = arrival.from, .payload = payload, .sender_name = provenance.origin_name});
  }
}

Broadcasts::Copy Broadcasts::offer_to_multicast(TimePoint now, const GossipedBroadcast& broadcast) {
  if (!comparison_.on()) return Copy::unknown;
  const auto& [sent_at, encoded_id, origin_name] = broadcast.provenance;
  auto id = wire::decode_message_id(as_bytes(encoded_id));
  if (!id && multicast_) id = multicast_->identify(broadcast.number);
  if (!id) return has_session_tag(broadcast.number) ? Copy::ignored : Copy::unknown;
  Multicast& multicast = open_multicast();
  if (sent_at) {
    multicast.on_copy(now, *id, {.payload = broadcast.payload, .accepted = *sent_at}, origin_name);
  }
  return multicast.has(*id) ? Copy::handled : Copy::ignored;
}

void Broadcasts::on_gossip_copy(TimePoint now, const GossipCopy& copy) {
  const auto id = wire::decode_message_id(as_bytes(copy.id));
  if (!id || !comparison_.on()) return;
  open_multicast().on_copy(now, *id,
                           {copy.payload, copy.accepted, copy.deadline, wire::Content::layer});
}

bool Broadcasts::ask_for_message(TimePoint now, Bytes encoded_id) {
  const auto id = wire::decode_message_id(encoded_id);
  if (!id || !comparison_.on()) return true;
  // A message from this address is this process's own, or older than this process.
  if (id->origin == local_identity()->endpoint()) return false;
  if (open_multicast().has(*id)) return false;
  multicast_->ask_origin(now, *id);
  return true;
}

void Broadcasts::forward(TimePoint now, const Endpoint& from, const GossipedBroadcast& broadcast) {
  std::optional<Dissemination::Ticket> ticket;
  if (context_.config.relay_broadcasts && context_.config.level != Level::basic) {
    if (dissemination_.users() < limits::user_broadcasts_max / 2) ticket = enqueue(broadcast);
    if (ticket) {
      context_.reporter.count(Counter::broadcasts_relayed);
      dissemination_.on_heard(*ticket, from);
    } else {
      context_.drop_overload(now);
    }
  }
  keep(now, broadcast, ticket);
}

void Broadcasts::keep(TimePoint now, const GossipedBroadcast& broadcast,
                      const std::optional<Dissemination::Ticket>& ticket) {
  if (!comparison_.on()) return;
  const auto evicted = recent_.add(now, broadcast.number, ticket.value_or(Dissemination::Ticket{}),
                                   broadcast.payload, broadcast.provenance);
  for (const RecentBroadcasts::Kept& gone : evicted) {
    const bool sent_rarely = comparison_.repairs_quickly() && gone.ticket.id != 0;
    if (!sent_rarely || dissemination_.tell_more_often(gone.ticket)) continue;
    const auto again =
        enqueue({gone.number, gone.payload, gone.provenance}, UserQueue::told_where_mended);
    if (again) dissemination_.tell_more_often(*again);
  }
}

// --- Receiving by multicast

void Broadcasts::on_frame(TimePoint now, const Arrival& arrival,
                          const wire::MulticastBytes& bytes) {
  if (comparison_.on()) open_multicast().on_frame(now, arrival, bytes);
}

void Broadcasts::on_multicast(TimePoint now, const ReceivedOrigin& origin,
                              const StoredMessage& message) {
  const bool is_listed_only = origin.name.empty() && origin.member;
  context_.deliver(
      now, {.from = origin.endpoint,
            .payload = message.payload,
            .multicast_at = message.accepted,
            .sender_name = is_listed_only ? origin.member->name() : std::string_view{origin.name}});
}

void Broadcasts::on_missed(TimePoint now, const ReceivedOrigin& origin, std::uint64_t count) {
  context_.report_missed(now, origin.endpoint, count,
                         origin.is_named() ? std::optional{origin.session} : std::nullopt);
}

}  // namespace gossipod::swim
