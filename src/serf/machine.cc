#include "serf/machine.h"

#include <gossipod/limits.h>

#include <algorithm>

#include "base/long_timeouts.h"
#include "serf/codec.h"
#include "swim/common/formulas.h"
#include "swim/departure.h"
#include "swim/multicast/session_number.h"

namespace gossipod::serf {
namespace {

constexpr std::uint8_t oldest_protocol = 2, newest_protocol = 5;
// How long events wait for the first join reply. The seed may be unreachable.
constexpr Duration join_reply_wait = std::chrono::seconds{2};

bool is_valid_name(std::string_view name) {
  constexpr std::string_view allowed =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-.";
  return name.size() <= 128 && name.find_first_not_of(allowed) == std::string_view::npos;
}

swim::NodeContext with_delegate(swim::NodeContext given, swim::Delegate* layer) {
  given.delegate = layer;
  given.layer_message_types = message_types;
  return given;
}

}  // namespace

Result<Config> configure(Config config, const Options& options) {
  const auto bad = [](const char* name, std::string why) {
    return Error{Errc::invalid_config, name, std::move(why)};
  };
  if (options.protocol < oldest_protocol || options.protocol > newest_protocol) {
    return bad("protocol", "Protocol version '" + std::to_string(options.protocol) + "' too " +
                               (options.protocol < oldest_protocol ? "low" : "high") +
                               ". Must be in range: [2, 5]");
  }
  if (options.user_event_size_limit > limits::serf_event_bytes_max) {
    return bad("user_event_size_limit", "user event size limit exceeds limit of " +
                                            std::to_string(limits::serf_event_bytes_max) +
                                            " bytes");
  }
  if (options.validate_node_names && !is_valid_name(config.name)) {
    return bad("name",
               "Node name contains invalid characters or is too long: use up to 128 letters, "
               "digits, dashes and dots");
  }
  if (config.level == Level::basic || config.gossip_interval <= Duration{0}) {
    return bad("gossip_interval", "Serf requires gossip, which is disabled");
  }
  for (const auto& [name, span] : {std::pair{"broadcast_timeout", options.broadcast_timeout},
                                   {"leave_propagate_delay", options.leave_propagate_delay},
                                   {"tombstone_timeout", options.tombstone_timeout},
                                   {"reconnect_timeout", config.reconnect_timeout},
                                   {"member_coalescing", options.member_coalescing.period},
                                   {"member_coalescing", options.member_coalescing.quiescent},
                                   {"user_coalescing", options.user_coalescing.period},
                                   {"user_coalescing", options.user_coalescing.quiescent}}) {
    if (span < Duration{0} || span > long_timeout_max)
      return bad(name, "must be between 0 and 100 years");
  }
  auto metadata = encode_tags(options.tags, options.protocol);
  if (!metadata) return bad("tags", metadata.error().detail);
  config.metadata = *std::move(metadata);
  config.delegate_min = oldest_protocol;
  config.delegate_max = newest_protocol;
  config.delegate_current = options.protocol;
  return config;
}

Machine::Machine(const Config& config, const Options& options, const Snapshot& snapshot,
                 const swim::NodeContext& given, TimePoint now)
    : vetoes_{given.delegate},
      restarts_alone_{snapshot.is_used() &&
                      snapshot.members.size() == snapshot.members.count(config.name)},
      earlier_peers_{snapshot.peer_names(config.name)},
      context_{config, options, with_delegate(given, this), now},
      roster_{context_, vivaldi_, snapshot.member_time},
      events_{context_, event_broadcaster_, snapshot},
      queries_{context_, query_broadcaster_, roster_, snapshot,
               [this](Event query) { on_query(std::move(query)); }} {
  if (options.coordinates) ack_ = encode_coordinate(vivaldi_.own());
  settle(now);
  rejoin_.begin(snapshot);
}

// --- Inputs

void Machine::settle(TimePoint now, bool answered) {
  context_.now = now;
  events_.on_turn();
  do {
    bool has_new_member = false;
    while (auto event = node().poll_event()) {
      has_new_member |= event->kind == swim::Event::Kind::join;
      on_node_event(*std::move(event));
    }
    // Merge Serf's state only after the membership updates of the same push-pull.
    for (const auto& [state, join] : std::exchange(remote_states_, {})) {
      if (join && !has_new_member) keys_.audience().expect_return();
      merge(as_bytes(state), join && answered);
    }
    if (!before_join_.empty() && !awaits_first_join()) release_early_events();
  } while (context_.call_next());
  flush_broadcasters();
  for (BroadcastQueue* queue : queues()) queue->expire(now);
  roster_.reap();
  context_.events.on_deadline(now);
}

TimePoint Machine::next_deadline() const {
  return std::min({context_.next_deadline(), roster_.next_deadline(),
                   context_.query_queue.next_deadline(), context_.internal_queue.next_deadline(),
                   event_broadcaster_.next_deadline(), query_broadcaster_.next_deadline()});
}

void Machine::flush_broadcasters() {
  event_broadcaster_.flush();
  query_broadcaster_.flush();
}

void Machine::on_node_event(swim::Event event) {
  using Kind = swim::Event::Kind;
  if (context_.on_outcome(event)) return;
  switch (event.kind) {
    case Kind::message:
      if (passes_other_messages_ && !event.payload.empty() && event.payload[0] >= message_types)
        break;
      return on_message(event);
    case Kind::missed:
      on_missed(event);
      break;
    case Kind::join:
      roster_.on_join(*event.who);
      keys_.audience().on_join(*event.who);
      break;
    case Kind::update:
      roster_.on_update(*event.who);
      break;
    case Kind::leave:
    case Kind::dead:
      roster_.on_gone(*event.who, event.kind == Kind::leave);
      keys_.audience().expect_return();
      queries_.on_gone(std::string{event.who->name()});
      // A reporter that is no member has announced the failure, so a restart need not expect it.
      if (event.kind == Kind::dead && event.other && roster_.find(event.other->name()) == nullptr)
        context_.record_removal(event.who->name());
      if (node().live_members() <= 1) {  // gossip stops when nobody is left to hear it
        for (BroadcastQueue* queue : queues()) queue->release_waiters();
        if (in_leave_gap_) context_.call_in({}, [this] { end_leave_gap(); });
      }
      break;
    case Kind::conflict:
      if (event.who->name() == context_.config.name) vote_.begin();
      break;
    default:
      break;
  }
  node_events_.push(std::move(event));
}

bool Machine::awaits_first_join() const {
  const auto skips_old = [](const Joining& one) {
    return one.skip != UserEvents::Skip::nothing && one.running();
  };
  // Serf still gossips to a member that has left, so an old event can precede the call of join.
  const bool is_still_out = restarts_alone_ && roster_.size() == 1;
  return !context_.merged && (is_still_out || std::ranges::any_of(joins_, skips_old));
}

void Machine::on_message(const swim::Event& event) {
  const Bytes message = event.payload;
  if (message.empty()) return;
  ++context_.stats.messages_received;
  context_.stats.messages_received_bytes += message.size();
  // Gossip sends the newest event first, whereas the replay after the restart has them in order.
  if (will_restart_ && message[0] == UserEvent::type && !event.multicast_at) return;
  // An event can overtake the first join reply, which defines the old events. Gossip repeats the
  // new ones, but multicast does not.
  const bool too_early = message[0] == UserEvent::type && awaits_first_join();
  const bool may_be_skipped = event.multicast_at && events_.may_skip(*event.multicast_at);
  if (too_early && may_be_skipped && before_join_.size() < limits::serf_queue_max) {
    if (before_join_.empty()) context_.call_in(join_reply_wait, [this] { release_early_events(); });
    return before_join_.push_back(event);
  }
  if (!too_early || event.multicast_at) take_message(event);
}

void Machine::release_early_events() {
  for (const swim::Event& event : std::exchange(before_join_, {})) take_message(event);
}

void Machine::take_message(const swim::Event& event) {
  const Bytes message = event.payload;
  const auto copy_with = [&](Bytes rest) {
    if (event.multicast_at) return Copy::of(Path::multicast, event.multicast_at);
    Copy copy{Path::gossip, read_age(rest, event.arrived, event.from)};
    held_.offer(message.first(message.size() - rest.size()), copy);
    return copy;
  };
  if (const auto user = decode<UserEvent>(message)) {
    events_.take(*user, message, copy_with(user->rest));
  } else if (const auto query = decode<Query>(message)) {
    queries_.take(*query, message, copy_with(query->rest));
  } else if (const auto join = decode<JoinIntent>(message)) {
    if (!roster_.take(*join)) return;
    context_.enqueue(context_.intent_queue, message);  // with unknown fields intact
    keys_.audience().on_join_intent(std::string{join->node});
  } else if (const auto leave = decode<LeaveIntent>(message)) {
    if (roster_.take(*leave)) context_.enqueue(context_.intent_queue, message);
  } else if (const auto response = decode<QueryResponse>(message)) {
    queries_.take(*response);
  } else if (const auto relay = decode<Relay>(message)) {
    queries_.take(*relay);
  } else {
    context_.drop("message", "malformed, or unknown message type");
  }
}

void Machine::take_held(Bytes message, const Copy& copy) {
  if (const auto user = decode<UserEvent>(message)) return events_.take(*user, message, copy);
  if (const auto query = decode<Query>(message)) queries_.take(*query, message, copy);
}

void Machine::on_missed(const swim::Event& event) {
  // Without a sender it counts an overflow of the node's own messages, and the node reports that.
  if (event.from == Endpoint{}) return;
  std::vector<std::string> names;
  roster_.for_each([&](const Member& member) {
    const bool matches = !event.session || swim::is_session_of(*event.session, member.name);
    if (member.endpoint == event.from && matches) names.push_back(member.name);
  });
  std::string sender = names.size() == 1 ? names.front() : to_string(event.from);
  context_.emit({.kind = Event::Kind::missed, .from = std::move(sender), .missed = event.missed});
}

void Machine::on_query(Event query) {
  if (!query.name.starts_with(internal_prefix)) return context_.emit(std::move(query));
  if (query.name == ping_query || keys_.take(query) || vote_.take(query)) return;
  context_.drop("query", "unknown internal query");
}

bool Machine::lists_snapshot_peer(const State& state) const {
  return std::ranges::any_of(items(state.status_times), [&](const auto& member) {
    return earlier_peers_.contains(std::string{member.first});
  });
}

void Machine::merge(Bytes remote, bool we_join) {
  const auto state = decode<State>(remote);
  if (!state) return context_.drop("state", "malformed, or not sent by a Serf node");
  using Skip = UserEvents::Skip;
  std::optional<Skip> skip;  // empty if the application did not request this join
  if (we_join) {
    skip = std::exchange(retry_skip_, std::nullopt);
    // A late retry may reach members that this node has met meanwhile, whose events are not old.
    const auto is_self = [&](const auto& entry) { return entry.first == context_.config.name; };
    if (skip && context_.merged && std::ranges::any_of(items(state->status_times), is_self))
      skip = Skip::nothing;
    for (Joining& one : joins_) {
      if (!one.running()) continue;
      skip = one.skip;
      one.skip = std::min(one.skip, Skip::history);  // for the replies of its other seeds
    }
    // A member that returns to its cluster is not new to it, and its snapshot shows what it lacks.
    if (skip && lists_snapshot_peer(*state)) skip = Skip::nothing;
  }
  // By gossip alone, a key change from before the first join could arrive after the next one. A
  // seed does not do this, because a removal could make its reply unreadable.
  if (const BroadcastQueue& queue = context_.internal_queue; we_join && !context_.merged)
    queue.for_each([&](Bytes message) { context_.send_directly(queue, message); });
  context_.merged = true;
  roster_.merge(*state);
  queries_.merge(*state);
  events_.merge(*state, skip.value_or(Skip::nothing));
  if (skip) roster_.announce_join();
}

// --- Commands

Result<void> Machine::begin_join(bool replay, std::function<bool()> running) {
  if (context_.leaving) return Error{Errc::left, {}, "Serf can't Join after Leave or Shutdown"};
  std::erase_if(joins_, [](const Joining& one) { return !one.running(); });
  using Skip = UserEvents::Skip;
  // If this node has a cluster already, two clusters merge, and all of them get the same events.
  const Skip without_replay = roster_.size() == 1 ? Skip::everything : Skip::history;
  const Skip skip = replay ? Skip::nothing : without_replay;
  if (replay) events_.allow_replay();
  if (skip == Skip::everything) events_.on_join_call();
  joins_.push_back({skip, std::move(running)});
  if (context_.options.retry_seeds || context_.config.join_retry > Duration{0}) retry_skip_ = skip;
  return {};
}

// Send the intent first, because Serf agents treat a SWIM leave without one as a failure.
void Machine::leave(Done done, Peers peers) {
  if (peers == Peers::forget) context_.record_own_leave();
  will_restart_ = peers == Peers::keep && !context_.options.snapshot_path.empty();
  wait_for_leave_.push_back(std::move(done));
  if (wait_for_leave_.size() > 1) return;
  if (std::exchange(context_.leaving, true) || node().name_is_taken()) return leave_swim();
  // memberlist handles the newest of its waiting messages first, so the two need a gap.
  constexpr Duration gap = std::chrono::milliseconds{200};
  const TimePoint earliest = context_.now + gap;
  roster_.announce_leave(context_.config.name, false, [this, earliest](const auto&) {
    if (earliest <= context_.now || context_.node.live_peers(1).empty()) return leave_swim();
    in_leave_gap_ = true;
    context_.call_in(earliest - context_.now, [this] { end_leave_gap(); });
  });
}

void Machine::end_leave_gap() {
  if (std::exchange(in_leave_gap_, false)) leave_swim();
}

void Machine::leave_swim() {
  node().begin_draining(context_.now + swim::leave_sending_grace);
  const auto finish = [this](const Result<void>& outcome) {
    node().end_draining();
    left_ = left_ || outcome;
    for (const Done& done : std::exchange(wait_for_leave_, {})) done(outcome);
  };
  const auto linger = [this, finish](const Result<void>& outcome) {
    const bool has_audience = node().live_members() > 0 && !node().name_is_taken();
    if (!outcome || left_ || !has_audience) return finish(outcome);
    roster_.repeat_own_leave();
    // The second leave waits for the messages that were sent during the delay.
    context_.call_in(context_.options.leave_propagate_delay,
                     [this, finish] { node().leave(context_.now, context_.operation(finish)); });
  };
  node().leave(context_.now, context_.operation(linger));
}

void Machine::force_leave(const std::string& member, bool prune, Done done) {
  if (member.size() > limits::name_bytes_max) {
    return done(Error{Errc::unknown_member, "member", "the name is too long"});
  }
  roster_.announce_leave(member, prune, std::move(done));
}

void Machine::set_tags(const Tags& tags, Done done) {
  const auto metadata = encode_tags(tags, context_.options.protocol);
  if (!metadata) return done(metadata.error());
  done = context_.within_timeout(std::move(done), "timeout waiting for update broadcast");
  node().set_metadata(context_.now, context_.operation(std::move(done)), *metadata);
}

Result<void> Machine::event(std::string_view name, std::string_view payload, bool coalesce,
                            std::optional<TimePoint> admitted_at) {
  auto sent = events_.send(name, payload, coalesce, admitted_at);
  flush_broadcasters();
  return sent;
}

bool Machine::admits_events() const {
  return !context_.leaving && context_.node.live_members() > 1 &&
         context_.node.members_without_multicast().empty();
}

Result<void> Machine::query(std::string_view name, std::string_view payload,
                            const QueryOptions& options, Queries::OnReply on_reply,
                            Queries::OnLost on_lost) {
  if (name.starts_with(internal_prefix) && (name != ping_query || !payload.empty())) {
    return Error{Errc::invalid_config, {}, "Queries cannot contain the '_serf_' prefix"};
  }
  auto sent = queries_.ask(name, payload, options, std::move(on_reply), std::move(on_lost));
  flush_broadcasters();
  return sent;
}

// --- Delegate callbacks

bool Machine::accept_alive(const swim::IdentityFields& claimed) noexcept {
  if (context_.options.validate_node_names && !is_valid_name(claimed.name)) return false;
  return vetoes_ == nullptr || vetoes_->accept_alive(claimed);
}

std::string Machine::refuse_merge(const wire::PushPull& remote) noexcept {
  return vetoes_ == nullptr ? std::string{} : vetoes_->refuse_merge(remote);
}

Bytes Machine::local_state(bool /*join*/) noexcept {
  State state{.query_time = queries_.time()};
  roster_.write(state);
  const std::string ages = events_.write(state);
  state.rest = as_bytes(ages);
  state_ = encode(state);
  return as_bytes(state_);
}

void Machine::merge_remote_state(Bytes state, bool join) noexcept {
  remote_states_.emplace_back(as_text(state), join);
}

void Machine::ping_complete(const swim::Identity& who, Duration round_trip,
                            Bytes payload) noexcept {
  if (!context_.options.coordinates || payload.empty() || !roster_.find(who.name())) return;
  const auto other = decode_coordinate(payload);
  if (other && vivaldi_.update(who.name(), *other, round_trip)) {
    ack_ = encode_coordinate(vivaldi_.own());
  } else {
    ++context_.stats.coordinates_rejected;
  }
}

std::array<BroadcastQueue*, 5> Machine::queues() {
  return {&context_.own_leave_queue, &context_.intent_queue, &context_.internal_queue,
          &context_.query_queue, &context_.event_queue};
}

void Machine::begin_packet() noexcept {
  for (BroadcastQueue* queue : queues()) queue->begin_packet();
}

Bytes Machine::next_broadcast(std::size_t room) noexcept {
  const auto limit = swim::retransmit_limit(context_.config.retransmit_multiplier, roster_.size());
  for (const bool spare : {false, true}) {
    for (BroadcastQueue* queue : queues()) {
      const Bytes message = queue->next(room, limit, spare, context_.now, context_.endpoint());
      if (message.empty()) continue;
      ++context_.stats.messages_sent;
      context_.stats.messages_sent_bytes += message.size();
      return message;
    }
  }
  return {};
}

swim::Delegate::Backlog Machine::broadcast_backlog() noexcept {
  if (std::exchange(context_.has_new_broadcast, false)) return Backlog::news;
  return std::ranges::any_of(queues(), &BroadcastQueue::size) ? Backlog::some : Backlog::none;
}

// --- Inspection

std::optional<Coordinate> Machine::coordinate(std::string_view member) const {
  if (!context_.options.coordinates) return std::nullopt;
  return member == context_.config.name ? vivaldi_.own() : vivaldi_.of(member);
}

Stats Machine::stats() const {
  Stats stats = context_.stats;
  roster_.fill(stats);
  stats.event_time = events_.time();
  stats.query_time = queries_.time();
  stats.intent_queue = context_.own_leave_queue.size() + context_.intent_queue.size();
  stats.event_queue = context_.event_queue.size();
  stats.query_queue = context_.query_queue.size() + context_.internal_queue.size();
  stats.coordinate_resets = vivaldi_.resets();
  return stats;
}

}  // namespace gossipod::serf
