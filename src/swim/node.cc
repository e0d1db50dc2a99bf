#include <gossipod/assert.h>
#include <gossipod/limits.h>
#include <gossipod/swim/machine.h>
#include <gossipod/swim/node.h>

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "swim/claims/claim_checks.h"
#include "swim/claims/claims.h"
#include "swim/claims/suspicions.h"
#include "swim/common/context.h"
#include "swim/common/own_identity.h"
#include "swim/common/trace.h"
#include "swim/departure.h"
#include "swim/detector/bonds.h"
#include "swim/detector/detector.h"
#include "swim/detector/isolation_watch.h"
#include "swim/detector/lost_pings.h"
#include "swim/detector/prober.h"
#include "swim/detector/responder.h"
#include "swim/detector/sender_watch.h"
#include "swim/detector/uptime_queries.h"
#include "swim/gossip/dissemination.h"
#include "swim/gossip/transmitter.h"
#include "swim/members/comparison.h"
#include "swim/members/member_table.h"
#include "swim/members/reconnect.h"
#include "swim/multicast/broadcasts.h"
#include "swim/state/replicator.h"
#include "swim/sync/greeter.h"
#include "swim/sync/push_pull.h"
#include "swim/sync/push_pull_server.h"
#include "swim/sync/reaper.h"
#include "swim/sync/seeds.h"
#include "swim/sync/strangers.h"
#include "swim/unicast/exchanges.h"
#include "swim/unicast/probes.h"
#include "swim/unicast/user_messages.h"
#include "wire/nack_meaning.h"

namespace gossipod::swim {

static_assert(Machine<Node>);

namespace {

Error unknown_member(std::string_view name) {
  return {Errc::unknown_member, std::string{name}, "no member of that name is known"};
}

Error state_is_off() { return {Errc::unsupported, "state", "replicated state is not enabled"}; }

}  // namespace

// The parts, in the order in which they need one another.
struct Node::Parts {
  Parts(const Config& config, const NodeContext& given, TimePoint now)
      : retries_seeds{given.retries_seeds},
        context{config, given},
        table{*context.pool, context.rng} {
    const Endpoint told = advertised(config, given.local);
    context.started = now;
    local.begin(now, own_identity(config, *context.pool, told, config.metadata), given.incarnation);
    transmitter.begin();
    gossip.begin(now);
    dissemination.names().begin(context.config.name, given.layer_message_types);
    prober.begin(now);
    mass_join.on_join(now);
    anti_entropy.begin(now);
    reconnect.begin(now);
    reaper.begin(now);
    if (config.state) {
      state = std::make_unique<Replicator>(
          ReplicatorParts{context, table, exchanges, probes, observed}, now, given.wall_clock);
    }
  }

  [[nodiscard]] bool alone() const {
    const std::size_t live = table.live();
    return live == (is_gone(table[context.self].state) ? 0u : 1u);
  }

  // The process was stopped, swapped out or starved: nobody is accused for what we did not hear.
  void excuse(TimePoint now, Duration lateness) {
    context.reporter.count(Counter::late_turns);
    context.reporter.tell_limited(now, Fact::Level::warning, Fact::Id::late_turn,
                                  {{"lateness_ns", std::int64_t{lateness.count()}}});
    // One point at most, or regular stalls would stretch every probe to its longest.
    if (observed.health.score() == 0) observed.worsen_health(now);
    observed.isolation.on_stall(now, lateness);
    probes.on_stall(now, lateness);
    detector.on_stall(now, lateness);
    suspicions.delay(lateness, now, context.config.ack_timeout / 2);
  }

  [[nodiscard]] TimePoint next_deadline() const {
    return std::min({prober.next_deadline(),
                     probes.next_deadline(),
                     detector.next_deadline(),
                     observed.isolation.next_deadline(),
                     observed.history.next_deadline(),
                     responder.next_deadline(),
                     claims.next_deadline(),
                     local.next_deadline(),
                     push_pull.next_deadline(),
                     gossip.next_deadline(),
                     reconnect.next_deadline(),
                     seeds.next_deadline(),
                     reaper.next_deadline(),
                     push_pull_server.next_deadline(),
                     anti_entropy.next_deadline(),
                     strangers.next_deadline(),
                     reliable.next_deadline(),
                     broadcasts.next_deadline(),
                     state ? state->next_deadline() : never,
                     departure ? departure->next_deadline() : never});
  }

  // The datagram may have been in the socket for so long that the others have moved on. Not every
  // link reports arrival times, so an overdue deadline counts too.
  [[nodiscard]] Sender sender_if_recent(TimePoint now, TimePoint arrived,
                                        const Endpoint& sender) const {
    const TimePoint recent = now - 4 * context.config.probing_interval;
    const bool waited = arrived < recent || (last_turn < recent && next_deadline() < recent);
    return waited && context.config.excuse_late_turns ? std::nullopt : Sender{sender};
  }

  // Who told us something need not be told. If all compare, and often, whom gossip misses soon
  // notices; so what is heard saves a telling. Members of memberlist need all tellings.
  template <class Claim>
  void hear(const Endpoint& from, const Claim& claim) {
    if (dissemination.empty() || !context.config.eager_gossip) return;
    dissemination.on_heard(from, claim, comparison.repairs_quickly() ? piggyback.limit() : 0);
  }

  // An answer: what follows is written when all of its packet has been heard.
  void compare(TimePoint now, std::optional<MemberIndex> member, const Endpoint& from, Bytes digest,
               Bytes broadcast_ids = {}) {
    if (!member) return;
    const auto theirs = comparison.on_answer(now, *member, digest);
    RecentBroadcasts::Difference missed;
    if (!broadcast_ids.empty() && comparison.compares(*member)) {
      missed = recent_broadcasts.compare(now, broadcast_ids);
    }
    if (!theirs && missed.they_lack == 0) return;
    transmitter.queue(now, {.kind = Intention::Kind::difference,
                            .to = from,
                            .peer = table[*member].identity,
                            .digest = theirs,
                            .missed = missed});
  }

  // The message of a stream that a peer has opened.
  void on_request(TimePoint now, StreamId stream, const Endpoint& from,
                  const wire::StreamMessage& request) {
    if (const auto* remote = std::get_if<wire::PushPull>(&request)) {
      return push_pull_server.on_request(now, stream, from, *remote);
    }
    if (const auto* ping = std::get_if<wire::Ping>(&request)) {
      const bool is_pull =
          state && !ping->state_request.empty() && ping->node == local.identity()->name();
      if (!is_pull) return responder.on_stream_ping(now, stream, from, *ping);
      state->on_request(now, stream, *ping);
    } else if (const auto* user = std::get_if<wire::User>(&request)) {
      user_messages.on_reliable(now, from, *user);
    } else {
      context.reporter.count(Counter::stream_drop_type);
    }
    exchanges.finish(stream);
  }

  // In our own name, or as a death that `by` tells.
  void leave(TimePoint now, OperationId operation, std::string_view by) {
    if (names.name_is_taken() && !departure) {
      context.leaving = true;
      return context.done(operation);
    }
    gossip.on_input(now);
    IdentityRef from = claims.leave(now, by);
    if (!departure) {
      departure =
          std::make_unique<Departure>(DepartureParts{view, dissemination, piggyback, broadcasts,
                                                     reconnect, probes, detector, bonds, observed},
                                      std::move(from));
    }
    departure->begin(now, operation);
    settle_departure(now);
  }

  // Not for use between the messages of a packet, because the next one may be a refutation.
  void settle_departure(TimePoint now) {
    if (!context.departing) return;
    departure->settle(now);
    settle(now);
  }

  // After an input, passes on what lower layers have left for higher ones. The order matters:
  // MassJoin sets the phase that IsolationWatch reads, and a move takes its operations from the
  // finished ones before those complete.
  void settle(TimePoint now) {
    seeds.watch(now, reconnect.lost());
    if (alone()) dissemination.release(context.self);  // nobody is left to hear it
    mass_join.watch(now);
    if (IdentityRef answered = prober.take_answered()) anti_entropy.on_reached(std::move(answered));
    if (const auto other = comparison.take_partner()) anti_entropy.compare_all(now, *other);
    while (const auto accusation = claims.take_challenge()) {
      detector.challenge(now, accusation->who, accusation->belief.incarnation);
    }
    if (local.move_leave_sent()) local.schedule_arrival(now, dissemination.finished());
    broadcasts.settle(now);
    if (context.has_left()) bonds.leave();  // until then they show a crash of a neighbour
    isolation_watch.update(now);
    const IdentityRef indirect = prober.take_answered_indirectly();
    if (state && indirect) state->on_indirect_answer(now, *indirect);
    if (state) state->settle(now);
    while (const auto doubt = context.path_doubts.pop()) fallback.on_doubt(now, *doubt);
    for (const OperationId operation : dissemination.finished()) context.done(operation);
    dissemination.finished().clear();
  }

  const bool retries_seeds;
  bool skips_packet = false;               // the rest of the current one
  TimePoint last_turn = TimePoint::min();  // all earlier deadlines have been handled
  Context context;
  MemberTable table;
  const NodeView view{context, table};
  Observations observed{context};
  JoinPhase phase;
  Suspicions suspicions;
  Dissemination dissemination{table, context.config.level};
  DirectGossip direct{context, table, dissemination};
  Reconnect reconnect{context};
  Seeds seeds{context, table};
  RecentChanges changes;
  Comparison comparison{context, phase, table, changes};
  ChangeReporter report{context, table, changes};
  LocalMember local{{context, table, dissemination, report}};
  Claims claims{{context, table, suspicions, dissemination, reconnect, changes, comparison,
                 observed, direct, report, local}};
  BroadcastLog broadcast_log;
  RecentBroadcasts recent_broadcasts{broadcast_log};
  Piggyback piggyback{{view, dissemination, changes, comparison, recent_broadcasts}};
  GossipSchedule gossip{{view, dissemination, comparison, piggyback, phase}};
  Transmitter transmitter{
      {view, dissemination, comparison, recent_broadcasts, piggyback, observed, gossip, direct}};
  Exchanges exchanges{{view, reconnect, observed.history}};
  ReliableQueue reliable{{view, exchanges}};
  Probes probes{{context, table, comparison, transmitter, exchanges, observed}};
  StreamFallback fallback{{view, transmitter, exchanges, probes, observed.history}};
  ForgottenMembers forgotten{context, table, claims, probes};
  Reaper reaper{context, table, dissemination, forgotten};
  JoinRetries join_retries{{view, transmitter}};
  NameCheck names{{view, local}};
  MassJoin mass_join{{view, claims, comparison, names, phase}};
  PushPullEncoder encoder{{view, local, comparison, names, mass_join}};
  PushPullMerger merger{{context, table, claims, forgotten, mass_join}};
  PushPull push_pull{{view, exchanges, encoder, merger, names, mass_join, join_retries, seeds}};
  PushPullSchedule anti_entropy{{view, comparison, encoder, push_pull}};
  PushPullServer push_pull_server{{context, exchanges, encoder, merger}};
  Greeter greeter{{context, exchanges, push_pull}};
  Verdicts verdicts{{context, table, observed, suspicions, claims, report}};
  Detector detector{{view, claims, comparison, gossip, anti_entropy, probes, observed, verdicts}};
  Prober prober{{context, table, reaper, probes, detector, observed, phase}};
  Bonds bonds{{view, comparison, detector, exchanges, phase}};
  IsolationWatch isolation_watch{{view, reconnect, anti_entropy, detector, observed, phase}};
  SenderWatch sender_watch{table, claims, verdicts, probes, detector};
  LostPings lost_pings{{context, reconnect, push_pull, probes, observed}};
  Strangers strangers{{view, push_pull, transmitter, phase}};
  UptimeQueries uptime_queries{context, observed, table, probes};
  Responder responder{
      {view, transmitter, comparison, recent_broadcasts, exchanges, bonds, fallback}};
  AnnouncedNames announced;
  UserMessages user_messages{
      {view, transmitter, reliable, dissemination.names(), announced, probes}};
  Broadcasts broadcasts{{view, dissemination, comparison, broadcast_log, recent_broadcasts,
                         reconnect, probes, announced}};
  std::unique_ptr<Replicator> state;     // null without Config::state
  std::unique_ptr<Departure> departure;  // null until the node leaves
};

Node::Node(const Config& config, const NodeContext& context, TimePoint now)
    : parts_{std::make_unique<Parts>(config, context, now)} {}
Node::Node(Node&&) noexcept = default;
Node::~Node() = default;

void Node::expect(std::span<const wire::Message> messages) const {
  constexpr std::size_t most = MemberTable::expected_max;
  std::array<std::string_view, most> names;
  std::size_t count = 0;
  for (const wire::Message& message : messages.first(std::min(messages.size(), most))) {
    if (const auto* alive = std::get_if<wire::Alive>(&message)) names[count++] = alive->node;
    if (const auto* suspect = std::get_if<wire::Suspect>(&message)) names[count++] = suspect->node;
    if (const auto* dead = std::get_if<wire::Dead>(&message)) names[count++] = dead->node;
  }
  if (count > 1) parts_->table.expect(std::span{names}.first(count));
}

// --- Inputs: what happened

void Node::on_message(TimePoint now, const Arrival& arrival, const wire::Message& message) {
  Parts& p = *parts_;
  struct Route {
    Parts& p;
    TimePoint now;
    const Arrival& arrival;
    const Endpoint& sender;

    void operator()(const wire::Ping& m) const {
      p.responder.on_ping(now, arrival.from, m);
      p.anti_entropy.on_ping(now, sender, m);
      p.strangers.on_ping(now, answer_to(arrival.from, m.source_address, m.source_port), m);
      if (p.state) p.state->on_ping(now, m);
    }
    void operator()(const wire::IndirectPing& m) const {
      p.responder.on_indirect_ping(now, arrival.from, m);
    }
    void operator()(const wire::Ack& m) const {
      p.context.reporter.count(Counter::acks_received);
      // This node is not a member yet, so the gossip that follows is not meant for it.
      p.skips_packet = p.join_retries.on_ack(now, m.sequence);
      if (p.skips_packet) return;
      p.compare(now, p.prober.asked(m.sequence, sender), arrival.from, m.digest, m.broadcasts);
      const bool known = p.probes.on_ack(now, arrival, m) || p.responder.on_ack(now, m);
      if (p.state && p.prober.answered()) p.state->on_probe_ack(now, *p.prober.answered(), m);
      if (known) return;
      p.context.reporter.count(Counter::drop_unexpected);
    }
    void operator()(const wire::Nack& m) const { std::visit(*this, wire::classify(m)); }
    void operator()(const wire::StateBytes& m) const {
      if (p.state) p.state->on_frame(now, arrival.from, m.frame);
    }
    void operator()(const wire::MulticastBytes& m) const { p.broadcasts.on_frame(now, arrival, m); }
    void operator()(const wire::BroadcastMarker& m) const {
      p.broadcasts.on_marker(now, arrival, m);
    }
    void operator()(const wire::NameTrailer& m) const {
      return wire::names_a_datagram(m.number)
                 ? p.user_messages.on_announcement(now, arrival, m.number, m.name)
                 : p.broadcasts.on_announcement(now, arrival, m.number, m.name);
    }
    void operator()(const wire::ProbeNack& m) const {
      p.context.reporter.count(Counter::nacks_received);
      p.compare(now, p.prober.asked_helper(m.sequence, sender), arrival.from, m.digest);
      if (p.probes.on_nack(now, arrival.from, m)) return;
      p.context.reporter.count(Counter::drop_unexpected);
    }
    void operator()(const wire::Suspect& m) const {
      p.claims.on_suspect(now, m, p.sender_if_recent(now, arrival.at, sender));
      p.hear(arrival.from, m);
    }
    void operator()(const wire::Alive& m) const {
      // memberlist-compatible: of all claims only these are judged by where they come from.
      if (!p.context.config.allows(arrival.from)) {
        return p.context.drop(now, Counter::drop_source, arrival.from);
      }
      if (p.forgotten.defers(now, m, arrival.from)) return;
      p.claims.on_alive(now, arrival.from, m);
      p.hear(arrival.from, m);
    }
    void operator()(const wire::Dead& m) const {
      p.claims.on_dead(now, m, p.sender_if_recent(now, arrival.at, sender));
      p.hear(arrival.from, m);
    }
    void operator()(const wire::User& m) const {
      if (p.broadcasts.on_user_message(now, arrival, m.payload)) return;
      p.user_messages.on_datagram(now, arrival, m);
    }
  };
  if (p.context.reporter.wants(Fact::Level::trace)) {
    const auto* alive = std::get_if<wire::Alive>(&message);
    const bool first = alive != nullptr && !p.table.find(alive->node);
    trace(p.context.reporter, now, Fact::Id::message_received, arrival.from, message,
          {.piggyback = arrival.piggyback, .first = first});
  }
  p.skips_packet = p.skips_packet && arrival.piggyback;
  if (p.skips_packet) return;
  if (!arrival.piggyback) p.responder.on_datagram();
  p.gossip.on_input(now);
  const Endpoint sender = p.sender_watch.identify(now, arrival.from, message, arrival.piggyback);
  std::visit(Route{p, now, arrival, sender}, message);
  p.sender_watch.on_message(now, sender, message, arrival.piggyback);
  p.settle(now);
}

void Node::expect_streams(std::size_t unheard) { parts_->push_pull_server.expect(unheard); }

void Node::on_stream_opened(TimePoint now, StreamId stream) {
  Parts& p = *parts_;
  if (const Exchange* exchange = p.exchanges.find(stream)) exchange->owner->on_opened(*exchange);
  p.settle(now);
}

void Node::on_stream_message(TimePoint now, StreamId stream, const Endpoint& from,
                             const wire::StreamMessage& message) {
  Parts& p = *parts_;
  p.gossip.on_input(now);
  p.sender_watch.on_stream_message(now, stream, from, message);
  if (stream.incoming()) {
    p.on_request(now, stream, from, message);
  } else if (const auto exchange = p.exchanges.take(stream)) {
    exchange->owner->on_reply(now, *exchange, message);
  }
  p.settle(now);
}

void Node::on_stream_refused(TimePoint, StreamId stream) {
  if (Exchange* const exchange = parts_->exchanges.find(stream)) exchange->refused = true;
}

void Node::on_stream_closed(TimePoint now, StreamId stream, const Error* why) {
  Parts& p = *parts_;
  p.gossip.on_input(now);
  if (stream.incoming()) {
    p.bonds.on_accepted_end(now, stream, why);
  } else if (const auto exchange = p.exchanges.take(stream)) {
    exchange->owner->on_closed(now, *exchange, why);
  }
  p.settle(now);
}

void Node::on_deadline(TimePoint now) {
  Parts& p = *parts_;
  const TimePoint due = next_deadline();
  if (due > now) return;
  p.last_turn = now;
  p.gossip.on_input(now);
  const Config& config = p.context.config;
  p.context.on_turn(std::min<Duration>(now - due, config.ack_timeout / 2));
  if (config.excuse_late_turns && now - due > config.ack_timeout) p.excuse(now, now - due);
  p.responder.on_deadline(now);
  p.probes.on_deadline(now);
  p.prober.on_deadline(now);
  p.detector.on_deadline(now);
  p.isolation_watch.on_deadline(now);
  p.lost_pings.on_deadline(now);
  p.strangers.on_deadline(now);
  p.uptime_queries.on_deadline(now);
  p.bonds.scan(now);
  p.local.on_deadline(now);
  p.claims.apply_due_accusations(now);
  p.verdicts.expire_suspicions(now);
  p.claims.apply_due_rejoins(now);
  p.reaper.on_deadline(now);
  p.push_pull.on_deadline(now);
  p.anti_entropy.on_deadline(now);
  p.push_pull_server.on_deadline(now);
  p.reliable.on_deadline(now);
  if (const IdentityRef lost = p.reconnect.poll(now)) p.greeter.greet(now, lost);
  while (const auto seed = p.seeds.poll(now)) p.push_pull.join(now, {*seed, {}});
  p.broadcasts.on_deadline(now);
  p.gossip.on_deadline(now);
  p.settle(now);
  p.settle_departure(now);
}

// --- Inputs: what the application wants

void Node::join(TimePoint now, OperationId operation, const Peer& seed) {
  if (parts_->context.leaving) {
    return parts_->context.done(operation, Error{Errc::left, {}, "this node has left the cluster"});
  }
  if (parts_->retries_seeds) parts_->seeds.on_join(now, seed.endpoint);
  parts_->push_pull.join(now, seed, operation);
}

void Node::on_seeds(TimePoint now, std::span<const Endpoint> all) {
  parts_->seeds.on_named(now, all);
}

void Node::on_wall_clock(Duration ahead) { parts_->prober.on_wall_clock(ahead); }

void Node::leave(TimePoint now, OperationId operation) { parts_->leave(now, operation, {}); }

bool Node::name_is_taken() const { return parts_->names.name_is_taken(); }

std::string_view Node::leave_obstacle() const {
  return parts_->departure ? parts_->departure->obstacle() : std::string_view{};
}

void Node::fail(TimePoint now, OperationId operation, std::string_view by) {
  Parts& p = *parts_;
  if (by.empty() || by == p.local.identity()->name()) {
    return p.context.done(operation,
                          Error{Errc::invalid_config, "by", "must be the name of another member"});
  }
  if (!within_limits(by)) {
    return p.context.done(operation, over_limit("by", by.size(), limits::name_bytes_max));
  }
  p.leave(now, operation, by);
}

void Node::set_metadata(TimePoint now, OperationId operation, std::string_view metadata) {
  Parts& p = *parts_;
  if (metadata.size() > limits::metadata_bytes_max) {
    return p.context.done(operation,
                          over_limit("metadata", metadata.size(), limits::metadata_bytes_max));
  }
  if (p.context.leaving) {
    return p.context.done(operation,
                          Error{Errc::stopped, "metadata", "this node has left the cluster"});
  }
  p.gossip.on_input(now);
  const Endpoint endpoint = p.local.identity()->endpoint();
  const bool alone = p.alone();
  p.local.announce(now, own_identity(p.context.config, *p.context.pool, endpoint, metadata),
                   alone ? 0 : operation);
  if (alone) p.context.done(operation);
  p.settle(now);
}

void Node::move(TimePoint now, OperationId operation, const Endpoint& to) {
  Parts& p = *parts_;
  const Identity& self = *p.local.identity();
  if (p.context.leaving || to == self.endpoint()) return p.context.done(operation);
  p.gossip.on_input(now);
  p.context.answers_find_us = false;
  p.prober.begin(now);
  p.local.move(now, moved(self, *p.context.pool, to), operation);
  p.settle(now);
}

void Node::send(TimePoint now, OperationId operation, const Peer& to, Bytes payload) {
  parts_->user_messages.send(now, operation, to, payload);
}

void Node::send_reliable(TimePoint now, OperationId operation, const Peer& to, Bytes payload) {
  parts_->user_messages.send_reliable(now, operation, to, payload);
}

void Node::broadcast(TimePoint now, OperationId operation, Bytes payload) {
  const Result<void> sent = try_broadcast(now, payload);
  parts_->context.done(operation, sent ? std::nullopt : std::optional{sent.error()});
}

Result<void> Node::try_broadcast(TimePoint now, Bytes payload) {
  parts_->gossip.on_input(now);
  return parts_->broadcasts.broadcast(now, payload);
}

std::size_t Node::multicast_credit(TimePoint now) { return parts_->broadcasts.credit(now); }

void Node::broadcast_admitted(TimePoint now, TimePoint admitted_at, Bytes payload) {
  parts_->gossip.on_input(now);
  parts_->broadcasts.broadcast_admitted(now, admitted_at, payload);
}

void Node::slow_down_senders(TimePoint now) { parts_->broadcasts.slow_down_senders(now); }

std::size_t Node::max_datagram_bytes() const { return parts_->user_messages.max_bytes(); }

std::size_t Node::max_broadcast_bytes() const { return parts_->broadcasts.max_bytes(); }

bool Node::uses_multicast() const { return parts_->broadcasts.uses_multicast(); }

void Node::begin_draining(TimePoint refuse_from) { parts_->broadcasts.begin_draining(refuse_from); }

void Node::end_draining() { parts_->broadcasts.end_draining(); }

Result<void> Node::multicast(TimePoint now, Bytes payload, const MulticastOptions& options) {
  parts_->gossip.on_input(now);
  return parts_->broadcasts.multicast(now, payload, options);
}

void Node::on_gossip_copy(TimePoint now, const GossipCopy& copy) {
  parts_->gossip.on_input(now);
  parts_->broadcasts.on_gossip_copy(now, copy);
}

bool Node::ask_for_message(TimePoint now, Bytes id) {
  parts_->gossip.on_input(now);
  return parts_->broadcasts.ask_for_message(now, id);
}

bool Node::needs_gossip() const {
  const Outbox* const outbox = parts_->broadcasts.outbox();
  return outbox != nullptr && outbox->needs_gossip();
}

std::vector<const Identity*> Node::members_without_multicast() const {
  const Outbox* const outbox = parts_->broadcasts.outbox();
  return outbox != nullptr ? outbox->unconfirmed_members() : std::vector<const Identity*>{};
}

std::vector<const Identity*> Node::live_peers(std::size_t count) const {
  PeerSelector peers{parts_->context, parts_->table};
  std::vector<const Identity*> chosen;
  std::uint32_t first = 0;
  for (const MemberIndex member : peers.select(count, Peers::live, {}, InTurn{first}))
    chosen.push_back(parts_->table[member].identity.get());
  return chosen;
}

std::vector<const Identity*> Node::choose_peers(
    std::size_t count, const std::function<bool(const Identity&)>& filter) {
  PeerSelector peers{parts_->context, parts_->table};
  std::vector<const Identity*> chosen;
  // Asking for all of them makes the search exhaustive.
  for (const MemberIndex member : peers.select(parts_->table.slots(), Peers::live)) {
    const Identity& who = *parts_->table[member].identity;
    if (chosen.size() < count && filter(who)) chosen.push_back(&who);
  }
  return chosen;
}

Result<Stamp> Node::update_state(TimePoint now, const StateBatch& batch) {
  if (!parts_->state) return state_is_off();
  return parts_->state->update(now, batch);
}

void Node::sync_state(TimePoint now, OperationId operation) {
  if (!parts_->state) return parts_->context.done(operation, state_is_off());
  parts_->state->sync(now, operation);
}

std::optional<State> Node::state(std::string_view member) const {
  if (!parts_->state) return std::nullopt;
  const Replicas& replicas = parts_->state->replicas();
  const auto index = parts_->table.find_live(member);
  return index ? replicas[*index].map : std::nullopt;
}

void Node::ping(TimePoint now, OperationId operation, std::string_view name) {
  Parts& p = *parts_;
  const auto member = p.table.find(name);
  if (!member) return p.context.done(operation, unknown_member(name));
  p.prober.ping(now, operation, p.table[*member].identity);
}

void Node::probe(TimePoint now, OperationId operation, std::string_view name) {
  Parts& p = *parts_;
  const auto member = p.table.find(name);
  if (!member) return p.context.done(operation, unknown_member(name));
  p.prober.ping(now, operation, p.table[*member].identity, /*stream=*/true);
}

void Node::ping_at(TimePoint now, OperationId operation, const Peer& peer) {
  Parts& p = *parts_;
  if (peer.name.empty() || peer.name.size() > limits::name_bytes_max) {
    return p.context.done(operation, unknown_member(peer.name));
  }
  p.prober.ping(
      now, operation,
      p.context.pool->intern(
          {.name = peer.name, .address = peer.endpoint.address(), .port = peer.endpoint.port}));
}

void Node::remove(TimePoint now, OperationId operation, std::string_view name) {
  Parts& p = *parts_;
  p.gossip.on_input(now);
  const bool removed = p.claims.remove(now, name);
  p.context.done(operation, removed ? std::nullopt : std::optional{unknown_member(name)});
  p.settle(now);
}

void Node::look_for(TimePoint now, const Peer& lost) {
  Parts& p = *parts_;
  if (!within_limits(lost.name) || p.table.find(lost.name)) return;
  if (const auto why = p.context.check_peer ? p.context.check_peer(lost.endpoint) : std::nullopt) {
    return p.push_pull.report_failure(now, {.to = lost.endpoint}, *why);
  }
  const IdentityFields who{lost.name, lost.endpoint.address(), lost.endpoint.port, {}, {}};
  p.reconnect.on_restart(now);
  p.reconnect.on_lost(now, p.context.pool->intern(who), Incarnation{1});
}

void Node::stop_looking_for(std::string_view name) { parts_->reconnect.on_found(name); }

void Node::push_pull_with(TimePoint now, std::string_view name) {
  if (const auto member = parts_->table.find(name)) parts_->anti_entropy.compare_all(now, *member);
}

// --- Outputs

std::optional<Transmit> Node::poll_transmit(TimePoint now, MutableBytes out) {
  parts_->settle_departure(now);
  auto transmit = parts_->transmitter.poll(now, out);
  if (!transmit && parts_->state) transmit = parts_->state->poll(now, out);
  if (!transmit) transmit = parts_->broadcasts.poll(now, out);
  const bool told = !parts_->dissemination.finished().empty() || parts_->local.move_leave_sent() ||
                    parts_->comparison.has_partner();
  if (told) parts_->settle(now);
  return transmit;
}

std::optional<StreamOrder> Node::poll_stream() {
  parts_->push_pull_server.poll();
  return parts_->exchanges.poll();
}

std::optional<Event> Node::poll_event() { return parts_->context.next_event(); }

std::optional<StateUpdate> Node::poll_state_update() {
  return parts_->state ? parts_->state->replicas().poll_update() : std::nullopt;
}

bool Node::poll_seeds() { return parts_->seeds.poll_sources(); }

TimePoint Node::next_deadline() const { return parts_->next_deadline(); }

// --- Looking in

MemberIndex Node::self() const { return parts_->context.self; }
std::size_t Node::live_members() const { return parts_->table.live(); }
std::size_t Node::slots() const { return parts_->table.slots(); }

MemberView Node::member(MemberIndex index) const {
  const Row& row = parts_->table[index];
  return {row.identity.get(), row.incarnation, row.reported_state(), row.changed};
}

bool Node::name_in_use() const { return parts_->names.name_in_use(); }

std::optional<MemberIndex> Node::find(std::string_view name) const {
  return parts_->table.find(name);
}

std::optional<std::size_t> Node::poll_changed_page() { return parts_->table.poll_changed_page(); }

void Node::fill(Stats& stats) const {
  const Parts& p = *parts_;
  stats.health_score = p.observed.health.score();
  stats.queue_length = p.dissemination.size();
  stats.bonds = p.bonds.size();
  stats.isolated = p.observed.isolation.isolated() ? 1 : 0;
  stats.members_alive = p.table.count(MemberState::alive);
  stats.members_suspect = p.table.count(MemberState::suspect);
  stats.members_dead = p.table.count(MemberState::dead);
  stats.members_left = p.table.count(MemberState::left);
  stats.state_maps = p.state ? p.state->replicas().maps() : 0;
  stats.state_bytes = p.state ? p.state->replicas().bytes() : 0;
}

void Node::check_invariants() const {
  const Parts& p = *parts_;
  const Row& own = p.table[p.context.self];
  GOSSIPOD_ASSERT(own.state == MemberState::alive || p.context.leaving);  // we refute
  GOSSIPOD_ASSERT(own.state != MemberState::suspect);
  std::size_t known = 0;
  std::size_t suspects = 0;
  std::uint32_t digest = 0;
  for (std::uint32_t place = 0; place < p.table.slots(); ++place) {
    const Row& row = p.table[MemberIndex{place}];
    if (!row.identity) continue;
    ++known;
    const bool suspect = row.state == MemberState::suspect;
    suspects += suspect ? 1 : 0;
    GOSSIPOD_ASSERT(suspect == (row.suspicion != no_slot));
    GOSSIPOD_ASSERT(!row.local || row.state != MemberState::alive);
    GOSSIPOD_ASSERT(!row.unreported || (suspect && !row.local));
    GOSSIPOD_ASSERT(p.table.find(row.identity->name()) == MemberIndex{place});
    GOSSIPOD_ASSERT(p.table.order()[row.order_at] == MemberIndex{place});
    GOSSIPOD_ASSERT(row.incarnation != Incarnation{});
    digest += is_gone(row.state) ? 0 : digest_part(row.identity->name(), row.incarnation);
  }
  GOSSIPOD_ASSERT(digest == p.table.digest());
  GOSSIPOD_ASSERT(known == p.table.size());
  GOSSIPOD_ASSERT(known <= p.context.config.members_max);
  GOSSIPOD_ASSERT(suspects == p.suspicions.size());
  if (p.state) p.state->replicas().check_invariants();
}

}  // namespace gossipod::swim
