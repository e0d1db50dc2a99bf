#include "swim/detector/responder.h"

#include <gossipod/limits.h>

#include <algorithm>

#include "swim/common/state_digest.h"

namespace gossipod::swim {

Endpoint answer_to(const Endpoint& from, Bytes source_address, std::uint16_t source_port) {
  if (source_port == 0) return from;
  return Endpoint::from_address(source_address, source_port).value_or(from);
}

// Whether something may be sent there on behalf of somebody else.
bool Responder::welcome(const Endpoint& answer, std::string_view claimed_name) const {
  if (!context_.config.answer_members_only) return true;
  const auto member = table_.find(claimed_name);
  return member && table_[*member].identity->endpoint() == answer;
}

std::optional<Counter> Responder::no_room(const Source& source) const {
  if (relays_.size() >= limits::relays_max) return Counter::drop_relays;
  if (relays_.size() < limits::relays_per_source_max) return std::nullopt;
  const auto same = [&](const Relay& relay) { return relay.asked_by == source; };
  const auto theirs = static_cast<std::size_t>(std::ranges::count_if(relays_, same));
  return theirs < limits::relays_per_source_max ? std::nullopt
                                                : std::optional{Counter::drop_source_relays};
}

bool Responder::may_answer(TimePoint now, const Endpoint& from) {
  if (answered_ < limits::answers_per_packet_max) {
    ++answered_;
    return true;
  }
  context_.drop(now, Counter::drop_answers, from);
  return false;
}

std::optional<std::uint32_t> Responder::digest_of(const Endpoint& sender, Bytes digest) {
  const auto member = comparison_.on() ? table_.find(table_.sender_at(sender)) : std::nullopt;
  if (!member) return std::nullopt;
  const auto theirs = DigestField::read(digest);
  comparison_.note_partner(*member, theirs.has_value());
  return theirs;
}

void Responder::on_ping(TimePoint now, const Endpoint& from, const wire::Ping& ping) {
  if (!ping.node.empty() && ping.node != local_identity()->name()) {
    return context_.reporter.count(Counter::drop_wrong_node);
  }
  const Endpoint to = answer_to(from, ping.source_address, ping.source_port);
  if (!welcome(to, ping.source_node)) return context_.drop(now, Counter::drop_stranger, from);
  if (!may_answer(now, from)) return;
  const auto digest = digest_of(to, ping.digest);
  RecentBroadcasts::Difference missed;
  if (digest) missed = broadcasts_.compare(now, ping.broadcasts);
  const std::uint8_t state_match = StateDigest{context_.state_digest}.match(ping.state_digest);
  // Nobody gossips to a member that has left. If it was removed, or has restarted without learning
  // of its leave, only the ack lets it refute that.
  const bool may_have_left = context_.config.self_doubt && table_.count(MemberState::left) > 0;
  const auto sender = may_have_left ? table_.find(ping.source_node) : std::nullopt;
  const bool has_left = sender && table_[*sender].state == MemberState::left;
  transmitter_.queue(now, {.kind = Intention::Kind::ack,
                           .to = to,
                           .subject = has_left ? table_[*sender].identity : IdentityRef{},
                           .sequence = ping.sequence,
                           .incarnation = has_left ? table_[*sender].incarnation : Incarnation{},
                           .uptime = ping.uptime,
                           .state_match = state_match,
                           .digest = digest,
                           .missed = missed});
}

void Responder::on_stream_ping(TimePoint now, StreamId stream, const Endpoint& from,
                               const wire::Ping& ping) {
  if (ping.node.empty() || ping.node == local_identity()->name()) {
    const std::uint8_t keep = ping.keep != 0 ? bonds_.accept(stream, from, ping) : 0;
    const std::uint8_t support = comparison_.on() ? multicast_supported : multicast_unsupported;
    const bool framing = ping.framing != 0 && fallback_.on_request(now, from, ping);
    exchanges_.send(stream, wire::Ack{.sequence = ping.sequence,
                                      .payload = {},
                                      .keep = keep,
                                      .uptime = ping.uptime != 0 ? context_.uptime(now) : 0,
                                      .multicast = ping.session != 0 ? support : std::uint8_t{0},
                                      .framing = framing ? std::uint8_t{1} : std::uint8_t{0}});
    if (keep != 0) return exchanges_.keep(stream);
  } else {
    context_.reporter.count(Counter::stream_drop_wrong_node);
  }
  exchanges_.finish(stream);
}

void Responder::on_indirect_ping(TimePoint now, const Endpoint& from,
                                 const wire::IndirectPing& request) {
  const auto target = Endpoint::from_address(request.target, context_.port_of(request.port));
  if (!target || request.node.size() > limits::name_bytes_max) {
    return context_.reporter.count(Counter::drop_malformed);
  }
  const Endpoint requester = answer_to(from, request.source_address, request.source_port);
  if (!welcome(requester, request.source_node) || !welcome(*target, request.node)) {
    return context_.drop(now, Counter::drop_stranger, from);
  }
  const Source source = source_of(from);
  if (const auto full = no_room(source)) return context_.drop(now, *full, from);
  if (!may_answer(now, from)) return;
  IdentityRef subject;
  if (const auto member = table_.find(request.node)) subject = table_[*member].identity;
  const bool is_member = subject && subject->endpoint() == *target;
  if (!is_member) {
    subject = context_.pool->intern(
        {.name = request.node, .address = request.target, .port = target->port});
  }
  const Duration timeout = context_.config.ack_timeout;
  const bool asks_support = request.asks_support != 0 && comparison_.on();
  relays_.push_back({.ours = transmitter_.next_sequence(),
                     .theirs = request.sequence,
                     .requester = requester,
                     .asked_by = source,
                     .nack_at = request.nack ? now + timeout * 3 / 5 : never,
                     .ends_at = now + timeout,
                     .digest = digest_of(requester, request.digest),
                     .asks_support = asks_support});
  transmitter_.queue(now, {.kind = Intention::Kind::ping,
                           .to = *target,
                           .peer = subject,
                           .subject = subject,
                           .sequence = relays_.back().ours,
                           .relayed = true,
                           .with_address = request.node == request.source_node,  // see Strangers
                           .uptime = asks_support ? support_query : std::uint8_t{0}});
  // Nobody can make us connect to where no member lives.
  if (request.refusal != 0 && is_member && context_.config.stream_fallback) {
    relays_.back().subject = subject;
    exchanges_.open(now + timeout,
                    {.owner = this, .peer = subject, .sequence = relays_.back().ours});
  }
  context_.reporter.count(Counter::pings_relayed);
}

// Numbers grow, but for their coming round; so far from the first one is each.
Responder::Relay* Responder::find(SequenceNumber ours) {
  if (relays_.empty()) return nullptr;
  const std::uint32_t first = relays_.front().ours.value();
  const auto relay = std::ranges::lower_bound(
      relays_, ours.value() - first, {}, [&](const Relay& r) { return r.ours.value() - first; });
  return relay == relays_.end() || relay->ours != ours ? nullptr : &*relay;
}

bool Responder::on_ack(TimePoint now, const wire::Ack& ack) {
  Relay* const relay = find(ack.sequence);
  if (relay == nullptr || relay->answered) return false;
  transmitter_.queue(now, {.kind = Intention::Kind::relayed_ack,
                           .to = relay->requester,
                           .sequence = relay->theirs,
                           .support = relay->asks_support ? support_shown_by(ack) : std::uint8_t{0},
                           .digest = relay->digest});
  relay->answered = true;
  relay->nack_at = never;
  return true;
}

void Responder::on_opened(const Exchange& exchange) {
  // Without UDP the ping already uses TCP. Only a refusal would be news, and a handshake is costly.
  if (context_.config.packet_transport != PacketTransport::udp) {
    return exchanges_.reset(exchange.stream);
  }
  exchanges_.send(exchange.stream, exchanges_.ping_for(exchange));
}

void Responder::on_reply(TimePoint now, const Exchange& exchange,
                         const wire::StreamMessage& reply) {
  exchanges_.finish(exchange.stream);
  if (exchanges_.read_ack(now, exchange, reply)) on_ack(now, {.sequence = exchange.sequence});
}

void Responder::on_closed(TimePoint now, const Exchange& exchange, const Error* /*why*/) {
  Relay* const relay = exchange.refused ? find(exchange.sequence) : nullptr;
  if (relay == nullptr || relay->answered || relay->nack_at == never) return;
  relay->refused = true;
  relay->nack_at =
      now + (bonds_.is_open(relay->subject->name()) ? ends_with_its_port : Duration{0});
}

void Responder::say_nack(TimePoint now, const Relay& relay) {
  std::uint8_t refused = 0;
  if (relay.refused) refused = bonds_.is_open(relay.subject->name()) ? 2 : 1;
  transmitter_.queue(now, {.kind = Intention::Kind::nack,
                           .to = relay.requester,
                           .sequence = relay.theirs,
                           .refused = refused,
                           .digest = relay.digest});
}

void Responder::on_deadline(TimePoint now) {
  for (Relay& relay : relays_) {
    if (relay.nack_at > now) continue;
    relay.nack_at = never;
    say_nack(now, relay);
  }
  const auto first_running =
      std::ranges::find_if(relays_, [&](const Relay& r) { return r.ends_at > now; });
  relays_.erase(relays_.begin(), first_running);
}

TimePoint Responder::next_deadline() const {
  if (relays_.empty()) return never;
  TimePoint next = relays_.front().ends_at;
  for (const Relay& relay : relays_) next = std::min(next, relay.nack_at);
  return next;
}

}  // namespace gossipod::swim
