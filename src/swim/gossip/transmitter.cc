#include "swim/gossip/transmitter.h"

#include <gossipod/limits.h>

#include <algorithm>

#include "base/datagram_unit.h"
#include "swim/common/state_digest.h"
#include "swim/common/trace.h"

namespace gossipod::swim {

void Transmitter::begin() {
  intentions_.reserve(owed_when_idle);
  // Anything that is not predictable: a stranger who could guess it could answer for others.
  next_sequence_ = static_cast<std::uint32_t>(context_.rng.next());
}

void Transmitter::queue(TimePoint now, Intention intention) {
  const bool full = intentions_.size() >= limits::intentions_max ||
                    user_bytes_ + intention.payload.size() > limits::user_queue_bytes_max;
  if (full) return context_.drop_overload(now);
  user_bytes_ += intention.payload.size();
  intentions_.push(std::move(intention));
}

std::optional<Transmit> Transmitter::poll(TimePoint now, MutableBytes out) {
  OutgoingNames& names = dissemination_.names();
  if (auto queued = names.poll(out)) return queued;
  const auto packet = write_next(now, out);
  if (!packet || !names.is_incomplete()) return packet;
  // An untrusted peer's ping must not yield several datagrams.
  const bool may_announce =
      polled_->kind == Intention::Kind::user || table_.find(table_.sender_at(packet->to.endpoint));
  return names.finish(*packet, out, may_announce);
}

std::optional<Transmit> Transmitter::write_next(TimePoint now, MutableBytes out) {
  dissemination_.drop_longer_than(out.size());
  while ((polled_ = intentions_.pop())) {
    user_bytes_ -= polled_->payload.size();
    const Transmit transmit = write(now, *polled_, out);
    if (transmit.bytes > 0) return transmit;
    if (polled_->kind == Intention::Kind::difference) continue;  // there is none by now
    context_.reporter.count(Counter::packets_not_sent);  // it does not fit the room that was lent
  }
  schedule_.check_for_news(now);
  auto gossip = write_gossip(now, out);
  context_.reporter.count(Counter::gossip_dropped, dissemination_.take_dropped());
  return gossip;
}

template <class M>
bool Transmitter::add(TimePoint now, wire::PacketBuilder& packet, const M& message,
                      const Endpoint& to) {
  if (!packet.add(message)) return false;
  context_.reporter.count(Counter::messages_sent);
  PacketTrace{context_.reporter, now, to}.sent(message, packet.parts());
  return true;
}

// Who asks, and where the answer goes, unless it finds us anyway: that is half of a ping.
template <class M>
M Transmitter::asked_by_us(M message, const Intention& intention) const {
  const Identity& self = *local_identity();
  message.source_node = self.name();
  // A node with failed probes may be suspected itself, and must be recognised even behind NAT.
  const bool with_address = intention.with_address || observed_.health.score() > 0;
  if (context_.answers_find_us && !with_address) return message;
  message.source_address = self.address();
  message.source_port = self.endpoint().port;
  return message;
}

void Transmitter::add_ping(TimePoint now, wire::PacketBuilder& packet, const Intention& intention) {
  const DigestField digest = comparison_.ours();
  auto ping = asked_by_us(
      wire::Ping{.sequence = intention.sequence, .node = intention.subject->name()}, intention);
  ping.uptime = intention.uptime;
  ping.session = intention.session;
  ping.digest = digest.bytes();
  if (!ping.digest.empty()) ping.broadcasts = broadcasts_.ids(now);
  const StateDigest state{context_.state_digest};
  ping.state_digest = state.bytes();
  if (add(now, packet, ping, intention.to)) return;
  ping.digest = ping.broadcasts = ping.state_digest = {};
  ping.session = 0;
  if (ping.uptime == support_query && add(now, packet, ping, intention.to)) return;
  ping.uptime = 0;
  add(now, packet, ping, intention.to);
}

void Transmitter::add_ack(TimePoint now, wire::PacketBuilder& packet, const Intention& intention) {
  const DigestField digest = comparison_.answer(intention.digest);
  wire::Ack ack{.sequence = intention.sequence, .digest = digest.bytes()};
  ack.state_match = intention.state_match;
  if (context_.delegate != nullptr) ack.payload = context_.delegate->ack_payload();
  if (intention.uptime != 0) ack.uptime = context_.uptime(now);
  ack.multicast = intention.uptime == support_query && comparison_.on() ? multicast_supported : 0;
  const bool asks = intention.missed.we_lack && !digest.bytes().empty();
  if (asks) ack.broadcasts = broadcasts_.ids_or_none(now);
  if (add(now, packet, ack, intention.to)) return;
  ack.digest = ack.broadcasts = {};
  ack.uptime = 0;
  ack.state_match = 0;
  if (add(now, packet, ack, intention.to)) return;
  ack.payload = {};  // better an ack without it than none, and a member lost
  add(now, packet, ack, intention.to);
}

std::optional<Incarnation> Transmitter::accused_at(const Intention& intention) const {
  if (intention.buddy) return intention.incarnation;
  if (!intention.relayed || !context_.config.buddy_system) return std::nullopt;
  const auto member = table_.find(intention.subject->name());
  if (!member || table_[*member].state != MemberState::suspect || table_[*member].local)
    return std::nullopt;
  return table_[*member].incarnation;
}

Transmit Transmitter::write(TimePoint now, const Intention& intention, MutableBytes out) {
  wire::PacketBuilder packet{out};
  Transmit transmit{.to = {intention.to, {}}};
  const Endpoint& to = intention.to;
  const auto answer = [&] {
    piggyback_.on_answer(now, packet, to, intention.digest, intention.missed);
  };
  if (intention.peer) transmit.to.name = intention.peer->name();
  transmit.may_combine = intention.may_combine;

  switch (intention.kind) {
    case Intention::Kind::ping:
      if (intention.leave_by) {
        // The leave comes first, so that the ack confirms it.
        const Row& self = table_[context_.self];
        add(now, packet,
            wire::Dead{.incarnation = self.incarnation,
                       .node = self.identity->name(),
                       .from = intention.leave_by->name()},
            to);
      }
      add_ping(now, packet, intention);
      if (const auto accused = accused_at(intention)) {
        // Lifeguard's buddy system: the suspect learns it from whoever pings it, and from nothing
        // else in this packet. This is the one message to a member known by record, hence the CRC.
        add(now, packet,
            wire::Suspect{.incarnation = *accused,
                          .node = intention.subject->name(),
                          .from = local_identity()->name()},
            to);
        transmit.wants_crc = wants_crc(intention.peer);
      } else if (!intention.leave_by && intention.uptime != support_query &&
                 !intention.may_combine) {
        // Those must stay short: for a path that drops large datagrams, or to end a unit.
        piggyback_.on_ping(now, packet, to);
      }
      break;
    case Intention::Kind::plain_ping:
      add(now, packet,
          wire::Ping{.sequence = intention.sequence,
                     .node = intention.subject ? intention.subject->name() : std::string_view{}},
          to);
      break;
    case Intention::Kind::indirect_ping: {
      const bool asks_support = intention.uptime == support_query;
      const DigestField digest = comparison_.ours();
      add(now, packet,
          asked_by_us(
              wire::IndirectPing{.sequence = intention.sequence,
                                 .target = intention.subject->address(),
                                 .port = intention.subject->endpoint().port,
                                 .node = intention.subject->name(),
                                 .nack = intention.nack,
                                 .digest = digest.bytes(),
                                 .refusal = intention.refusal ? std::uint8_t{1} : std::uint8_t{0},
                                 .asks_support = asks_support ? std::uint8_t{1} : std::uint8_t{0}},
              intention),
          to);
      if (!asks_support) piggyback_.on_ping(now, packet, to);
      break;
    }
    case Intention::Kind::ack:
      add_ack(now, packet, intention);
      if (intention.subject) {
        const std::string_view name = intention.subject->name();
        add(now, packet,
            wire::Dead{.incarnation = intention.incarnation, .node = name, .from = name}, to);
      }
      if (intention.uptime != support_query) answer();  // that ack must be as short as its ping
      break;
    case Intention::Kind::relayed_ack:
      add(now, packet,
          wire::Ack{.sequence = intention.sequence,
                    .digest = comparison_.answer(intention.digest).bytes(),
                    .multicast = intention.support},
          to);
      if (intention.support == 0) answer();
      break;
    case Intention::Kind::nack:
      add(now, packet,
          wire::Nack{.sequence = intention.sequence,
                     .digest = comparison_.answer(intention.digest).bytes(),
                     .refused = intention.refused},
          to);
      answer();
      break;
    case Intention::Kind::difference:
      if (const auto member = table_.find(intention.peer->name())) {
        piggyback_.on_difference(now, packet, *member, intention.digest, intention.missed);
      }
      transmit.wants_crc = wants_crc(intention.peer);
      break;
    case Intention::Kind::user:
      if (const PacketTrace trace{context_.reporter, now, to};
          dissemination_.names().add_own(packet, intention.payload, &trace)) {
        context_.reporter.count(Counter::messages_sent);
      }
      context_.reporter.count(Counter::user_messages_sent);
      transmit.wants_crc = wants_crc(intention.peer);
      break;
    case Intention::Kind::padding:
      transmit.bytes = write_padding(out);
      transmit.in_run = true;
      return transmit;
  }
  transmit.bytes = packet.finish();
  if (transmit.may_combine && intention.kind == Intention::Kind::user) {
    transmit.may_combine = fits_unit(transmit.bytes + context_.config.packet_bytes - out.size());
  }
  return transmit;
}

// A path may drop only large units. A datagram that does not fit goes alone, and so ends the unit.
bool Transmitter::fits_unit(std::size_t datagram_bytes) {
  unit_bytes_ += datagram_bytes;
  if (unit_bytes_ <= unit_trial_datagrams * limits::packet_bytes_min) return true;
  unit_bytes_ = 0;
  return false;
}

// A compound without parts, as long as the datagrams that every path carries.
std::size_t Transmitter::write_padding(MutableBytes out) const {
  const std::size_t unused = context_.config.packet_bytes - limits::packet_bytes_min;
  if (out.size() < unused + 2) return 0;
  const MutableBytes padding = out.first(out.size() - unused);
  std::ranges::fill(padding, 0);
  padding[0] = static_cast<std::uint8_t>(wire::Type::compound);
  return padding.size();
}

std::optional<Transmit> Transmitter::write_gossip(TimePoint now, MutableBytes out) {
  if (context_.config.level == Level::basic) {
    wire::PacketBuilder packet{out};
    const auto member = direct_.write(now, packet);
    if (!member) return std::nullopt;
    context_.reporter.count(Counter::messages_sent);
    return finish_for(*member, packet);
  }
  while (const auto member = schedule_.poll()) {
    if (!table_[*member].identity) continue;  // forgotten since it was chosen
    wire::PacketBuilder packet{out};
    piggyback_.on_gossip(now, packet, *member);
    schedule_.on_packet(packet.parts() == 0);
    if (packet.parts() > 0) return finish_for(*member, packet);
  }
  return std::nullopt;
}

Transmit Transmitter::finish_for(MemberIndex member, wire::PacketBuilder& packet) {
  polled_.emplace();
  polled_->peer = table_[member].identity;
  return Transmit{.to = {polled_->peer->endpoint(), polled_->peer->name()},
                  .bytes = packet.finish(),
                  .wants_crc = wants_crc(polled_->peer)};
}

}  // namespace gossipod::swim
