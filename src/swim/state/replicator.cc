#include "swim/state/replicator.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include "swim/common/state_digest.h"

namespace gossipod::swim {
namespace {

// For a stamp that a third member mentions: the owner's own update is probably on its way.
constexpr Duration second_hand_delay = std::chrono::seconds{1};
// A returning member's greeting may bring its map.
constexpr Duration greeting_delay = std::chrono::milliseconds{50};
// All readers get a notice at the same time, and must not all connect to its owner at once.
constexpr Duration fetch_spread_per_reader = std::chrono::microseconds{100};

// With longer names and ack payload together, a ping or its ack may have no room for the digest.
constexpr std::size_t ping_content_max = limits::packet_bytes_min / 2;

}  // namespace

Replicator::Replicator(const ReplicatorParts& parts, TimePoint now, Duration wall_clock)
    : ReplicatorParts{parts},
      publisher_{context_, observed_, table_, replicas_},
      finder_{context_, table_, replicas_, probes_, *this},
      puller_{{{context_, table_}, replicas_, exchanges_, publisher_, syncs_, *this}, now} {
  table_.set_listener(this);
  replicas_.on_live(context_.self);
  own_map_.begin(wall_clock);
}

// --- The application

Result<Stamp> Replicator::update(TimePoint now, const StateBatch& batch) {
  if (!replicas_.own().live) return state_has_ended();
  Result<Stamp> stamp = own_map_.update(batch);
  replicas_.load().add(now, 1);
  settle(now);
  return stamp;
}

void Replicator::sync(TimePoint now, OperationId operation) {
  syncs_.add(now, operation);
  finder_.hurry(now);
  puller_.forget_failures();
  settle(now);
}

// --- Members and their replicas

void Replicator::on_liveness(TimePoint now, MemberIndex member, bool live) {
  if (!live) return replicas_.on_gone(member);
  replicas_.on_live(member);
  puller_.cancel_pull_from(now, member);
  publisher_.greet(member);
  finder_.add(now, member);
  puller_.want(now, member, greeting_delay);
}

void Replicator::on_capable(TimePoint now, MemberIndex member) {
  Replica& replica = replicas_[member];
  replica.doubted = false;
  const Replica::Support before = std::exchange(replica.support, Replica::Support::yes);
  if (before != Replica::Support::yes) on_changed(now, member, before, {});
}

void Replicator::on_changed(TimePoint now, MemberIndex member, Replica::Support before,
                            Duration delay) {
  const bool was_skipped = before == Replica::Support::silent || before == Replica::Support::no;
  if (before != Replica::Support::yes && replicas_.is_capable_peer(member)) {
    if (was_skipped) publisher_.greet(member);
    publisher_.resume(member);
  }
  puller_.want(now, member, delay);
}

bool Replicator::apply(TimePoint now, MemberIndex member, const wire::StateRecord& record,
                       Duration fetch_delay) {
  if (member == context_.self) {
    own_map_.on_stamp(now, record.stamp);
    return true;
  }
  const Replica::Support before = replicas_[member].support;
  const Stamp known = replicas_[member].stamp;
  if (!replicas_.apply(now, member, record)) return false;
  const Stamp stamp = replicas_[member].stamp;
  replicas_.load().add(now,
                       stamp.generation == known.generation ? stamp.version - known.version : 1);
  on_changed(now, member, before, fetch_delay);
  return true;
}

void Replicator::announce(TimePoint now, MemberIndex member, Stamp stamp) {
  if (member == context_.self) return own_map_.on_stamp(now, stamp);
  const Replica::Support before = replicas_[member].support;
  replicas_.announce(member, stamp);
  on_changed(now, member, before, second_hand_delay);
}

// --- Packets

void Replicator::on_frame(TimePoint now, const Endpoint& from, Bytes encoded) {
  const auto frame = wire::decode_state_frame(encoded);
  if (!frame) return context_.drop(now, Counter::drop_malformed, from);
  // A frame can overtake its sender's alive message. The sender repeats it.
  if (const auto* ack = std::get_if<wire::UpdateAck>(&*frame)) {
    const auto member = replicas_.find_peer(ack->reader);
    if (!member) return;
    on_capable(now, *member);
    publisher_.on_ack(now, *member, *ack);
    own_map_.on_stamp(now, ack->stamp);
  } else if (const auto* update = std::get_if<wire::UpdateFrame>(&*frame)) {
    const auto member = replicas_.find_peer({update->record.owner, update->endpoint});
    if (!member) return;
    const auto readers = static_cast<Duration::rep>(std::max<std::size_t>(table_.live(), 2) - 2);
    const Duration delay = context_.rng.below(fetch_spread_per_reader * readers);
    if (!apply(now, *member, update->record, delay)) {
      return context_.drop(now, Counter::drop_malformed, from);
    }
    on_capable(now, *member);
    publisher_.resume(*member);
    publisher_.owe_ack(*member, update->time_ms);
  }
}

void Replicator::on_ping(TimePoint now, const wire::Ping& ping) {
  if (ping.state_digest.empty()) return;
  const auto member = table_.find_live(ping.source_node);
  if (member && *member != context_.self) on_ping_answer(now, *member, /*has_state=*/true, {});
}

void Replicator::on_probe_ack(TimePoint now, const Identity& target, const wire::Ack& ack) {
  const auto member = replicas_.find_peer({target.name(), target.endpoint()});
  if (!member) return;
  on_ping_answer(now, *member, ack.state_match != 0, ack.payload);
  if (ack.state_match != 0) puller_.on_digest(now, *member, ack.state_match == StateDigest::same);
}

void Replicator::on_ack(TimePoint now, const Probe& probe, TimePoint /*arrived*/, Bytes payload) {
  const auto member = replicas_.find_peer({probe.target->name(), probe.target->endpoint()});
  if (!member) return on_timeout(now, probe);
  if (replicas_[*member].is_support_open()) on_ping_answer(now, *member, probe.has_state, payload);
}

void Replicator::on_timeout(TimePoint now, const Probe& probe) {
  const auto member = table_.find_live(probe.target->name());
  if (!member || replicas_[*member].support != Replica::Support::unknown) return;
  replicas_[*member].support = Replica::Support::silent;
  puller_.want_any(now);
}

void Replicator::on_ping_answer(TimePoint now, MemberIndex member, bool has_state, Bytes payload) {
  if (has_state) {
    on_capable(now, member);
    return publisher_.resume(member);
  }
  Replica& replica = replicas_[member];
  const std::size_t content =
      payload.size() + table_[member].identity->name().size() + replicas_.sender().name.size();
  // It may have restarted without the feature, or the digest did not fit. A pull finds out.
  if (replica.announced != Stamp{} && !wire::is_closed(replica.announced)) {
    replica.doubted = true;
    puller_.want(now, member);
  } else if (content <= ping_content_max) {
    replica.support = Replica::Support::no;
  } else if (replica.support == Replica::Support::unknown) {
    replica.support = Replica::Support::silent;
    puller_.want_any(now);
  }
}

void Replicator::on_indirect_answer(TimePoint now, const Identity& target) {
  const auto member = replicas_.find_peer({target.name(), target.endpoint()});
  if (member && replicas_.is_capable_peer(*member)) puller_.check(now, *member);
}

// --- Streams

void Replicator::on_request(TimePoint now, StreamId stream, const wire::Ping& ping) {
  const auto request = wire::decode_pull_request(ping.state_request);
  if (!request) return context_.reporter.count(Counter::stream_drop_malformed);
  // The request also shows what this node lacks, unless it comes from a duplicate of a name.
  if (const auto sender = replicas_.find_peer(request->sender)) {
    const bool is_first_contact = replicas_[*sender].support != Replica::Support::yes;
    for (const wire::PullEntry& entry : request->entries) {
      if (const auto member = table_.find_live(entry.owner)) announce(now, *member, entry.stamp);
    }
    on_capable(now, *sender);
    // The sender's own stamp is first-hand, and a new reader cannot count on a push of it.
    if (is_first_contact) puller_.want(now, *sender, greeting_delay);
  }
  const LargeBytes response = wire::encoded_bytes(server_.respond(now, *request));
  exchanges_.send(stream, wire::Ack{.sequence = ping.sequence, .state_response = response});
}

void Replicator::on_opened(const Exchange& exchange) {
  const LargeBytes request =
      wire::encoded_bytes(puller_.request_of(*puller_.find(exchange.stream)));
  exchanges_.send(exchange.stream,
                  wire::Ping{.node = exchange.peer->name(), .state_request = request});
}

void Replicator::on_closed(TimePoint now, const Exchange& exchange, const Error* why) {
  puller_.on_failure(now, exchange.stream, missing_reply(why));
}

void Replicator::on_reply(TimePoint now, const Exchange& exchange,
                          const wire::StreamMessage& reply) {
  exchanges_.finish(exchange.stream);
  const Pull& pull = *puller_.find(exchange.stream);
  const auto* ack = std::get_if<wire::Ack>(&reply);
  if (ack != nullptr && ack->state_response.empty())
    return puller_.on_unsupported(now, pull.stream);
  const auto response =
      ack != nullptr ? wire::decode_pull_response(ack->state_response) : std::nullopt;
  if (!response) {
    context_.reporter.count(Counter::stream_drop_malformed);
    return puller_.on_failure(now, pull.stream,
                              {Errc::protocol, {}, "the peer sent an unexpected response"});
  }
  if (response->status == wire::PullResponse::Status::busy) {
    return puller_.on_failure(now, pull.stream, {Errc::busy, {}, "the peer serves too many pulls"});
  }
  const std::uint64_t digest = replicas_.digest();
  for (const wire::StateRecord& record : response->records) {
    const auto member = table_.find_live(record.owner);
    const Duration delay = pull.kind == Pull::Kind::fetch ? Duration{0} : second_hand_delay;
    if (member && !apply(now, *member, record, delay)) {
      context_.reporter.count(Counter::stream_drop_malformed);
    }
  }
  if (const auto peer = replicas_.find_peer({pull.peer->name(), pull.peer->endpoint()})) {
    on_capable(now, *peer);
  }
  puller_.on_response(now, pull.stream, *response, digest != replicas_.digest());
}

// --- Time

void Replicator::settle(TimePoint now) {
  own_map_.on_deadline(now);
  if (replicas_.reconsider_refused()) puller_.want_any(now);
  publisher_.settle(now);
  finder_.settle(now);
  syncs_.settle(now);
  puller_.settle(now);
}

TimePoint Replicator::next_deadline() const {
  return std::min({own_map_.next_deadline(), publisher_.next_deadline(), finder_.next_deadline(),
                   syncs_.next_deadline(), puller_.next_deadline()});
}

}  // namespace gossipod::swim
