#include "swim/sync/push_pull.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <algorithm>
#include <bit>
#include <utility>

#include "swim/common/alive_message.h"
#include "swim/common/formulas.h"
#include "swim/sync/compatibility.h"
#include "wire/codec.h"

namespace gossipod::swim {

void PushPull::begin(TimePoint now) {
  catch_up_.on_join(now);
  const Duration interval = context_.config.push_pull_interval;
  if (interval == Duration{0} || context_.config.level == Level::basic) return;
  next_at_ = now + context_.rng.below(interval) + interval_by_size();
}

void PushPull::on_deadline(TimePoint now) {
  for (PushPullRequest& join : retries_.take_due(now)) open(now, std::move(join));
  if (catch_up_.next_deadline() <= now) ask_again(now);
  if (next_at_ > now) return;
  next_at_ = now + interval_by_size();
  const IdentityRef fallback = std::exchange(still_pinging_, IdentityRef{});
  pick_anybody();
  if (partner_.empty() && fallback) {
    if (const auto member = table_.find(fallback->name())) dial(now, *member);
  } else if (!partner_.empty() && !is_needless(now)) {
    dial(now, partner_.front());
  }
}

void PushPull::on_ping(const Endpoint& from, const wire::Ping& ping) {
  if (table_.count(MemberState::alive) > 1 || ping.node != claims_.self()->name()) return;
  const auto member = table_.find(ping.source_node);
  if (!member || table_[*member].state != MemberState::left) return;
  if (table_[*member].identity->endpoint() == from) still_pinging_ = table_[*member].identity;
}

// Whoever agrees with us by its digest has nothing to tell, unless a delegate has. Now and then it
// happens all the same: whom others remember as dead no digest says, and two may be equal by
// chance.
bool PushPull::is_needless(TimePoint now) {
  const bool needless = left_out_ < left_out_most && user_state(false).empty() &&
                        comparison_.agrees(now, partner_.front());
  left_out_ = needless ? left_out_ + 1 : 0;
  return needless;
}

void PushPull::compare_all(TimePoint now, MemberIndex member) {
  if (is_regular() && is_asked(member)) dial(now, member);
}

Duration PushPull::interval_by_size() const {
  return context_.config.push_pull_interval * push_pull_scale(table_.size());
}

void PushPull::ask_for_an_opinion(TimePoint now) {
  if (!is_regular() || now < opinion_at_) return;
  // Where one way is closed, streams do not get through either. Once: the next time it may have
  // become unreachable as well.
  const IdentityRef reached = std::exchange(reached_, IdentityRef{});
  partner_.clear();
  if (const auto member = reached ? table_.find(reached->name()) : std::nullopt) {
    if (is_asked(*member)) partner_.push_back(*member);
  }
  if (partner_.empty()) pick_anybody();
  if (partner_.empty()) return;
  opinion_at_ = now + interval_by_size() / opinions_per_interval;
  context_.reporter.count(Counter::opinions_asked);
  ask(now, partner_.front());
}

void PushPull::watch(TimePoint now) {
  catch_up_.on_heard(now, claims_.learned() - taught_, table_.size());
  if (std::exchange(learned_seen_, claims_.learned()) != claims_.learned()) learned_at_ = now;
  // Without recent newcomers, a difference is about other updates, which gossip will deliver.
  const bool grows = had_mass_start_ && learned_at_ > now - join_gap_max;
  const std::uint32_t unexplained = comparison_.unexplained();
  if (std::exchange(unexplained_seen_, unexplained) != unexplained && grows) {
    catch_up_.on_difference(now, table_.size());
  }
  // The seed of a very large cluster may serve joins for longer than it counts as a joiner.
  const bool serves = table_.size() > CatchUp::large_from && joined_by_at_ > now - join_gap_max;
  if (table_.size() > 1 && !catch_up_.is_joiner(now) && !serves) formation_.end();
  const bool kept_before = phase_.catching_up || phase_.mass_start;
  phase_.catching_up = catch_up_.keeps_to_itself(table_.size());
  phase_.in_a_crowd = catch_up_.in_a_crowd(table_.size());
  phase_.mass_start = formation_.is_forming() && catch_up_.in_a_mass_join(table_.size());
  had_mass_start_ = had_mass_start_ || phase_.mass_start;
  const bool kept = phase_.catching_up || phase_.mass_start;
  if (kept != kept_before) claims_.forget_newcomers();  // all ask, or have asked
  claims_.keep_to_ourselves(kept);
}

void PushPull::ask_again(TimePoint now) {
  // A busy seed may be suspected, so only its death or departure rules it out.
  const auto source = source_ ? table_.find_unmoved(*source_) : std::nullopt;
  if (source_ && (!source || is_gone(table_[*source].state) || name_in_use_)) lose_source();
  if (source && catch_up_.asks_source()) {
    catch_up_.on_asked(now, claims_.learned());
    return dial(now, *source, {.again = true, .incremental = true});
  }
  partner_.clear();
  const auto places = static_cast<std::uint32_t>(table_.slots());
  for (auto place = static_cast<std::uint32_t>(CatchUp::oldest_asked(places)); place < places;
       ++place) {
    const MemberIndex member{place};
    if (table_[member].identity && is_asked(member)) partner_.push_back(member);
  }
  if (partner_.empty()) pick_anybody();
  if (partner_.empty()) return catch_up_.on_no_answer(now, table_.size());
  const auto count = static_cast<std::uint32_t>(partner_.size());
  catch_up_.on_asked(now, claims_.learned());
  dial(now, partner_[context_.rng.below(count)], {.again = true});
}

void PushPull::on_unanswered(TimePoint now, bool source_refused) {
  if (source_refused) lose_source();
  catch_up_.on_no_answer(now, table_.size());
}

void PushPull::lose_source() {
  source_ = {};
  catch_up_.set_source(false);
  formation_.end();
}

void PushPull::note_source(const wire::PushPull& remote) {
  source_ = {};
  source_next_ = remote.sync().next;
  // The sender's own record comes first.
  const auto sender = source_next_ > 0 ? wire::Records{remote}.next() : std::nullopt;
  const auto member = sender ? table_.find(sender->name) : std::nullopt;
  if (member && member != context_.self) source_ = table_[*member].identity;
  catch_up_.set_source(static_cast<bool>(source_));
}

void PushPull::continue_catch_up(TimePoint now, const PushPullRequest& ours,
                                 const wire::PushPull& remote) {
  const bool agrees = remote.sync().digest == table_.digest();
  const bool ended = ours.incremental
                         ? catch_up_.on_source_answer(now, claims_.learned(), table_.size(), agrees)
                         : catch_up_.on_answer(now, claims_.learned(), table_.size());
  // While the cluster is forming, the digests in pings show every member what it has missed.
  if (ended && !formation_.is_forming()) remind();
}

void PushPull::remind() {
  std::size_t left = CatchUp::reminded(table_.size());
  for (std::size_t place = table_.slots(); place > 0 && left > 0; --place) {
    const MemberIndex member{static_cast<std::uint32_t>(place - 1)};
    if (!table_[member].identity) continue;
    claims_.remind(member);
    --left;
  }
}

void PushPull::pick_anybody() {
  const auto wanted = [&](MemberIndex member) { return is_asked(member); };
  table_.pick(1, wanted, partner_);
}

bool PushPull::is_asked(MemberIndex member) const {
  return member != context_.self && table_[member].state == MemberState::alive;
}

void PushPull::dial(TimePoint now, MemberIndex member, PushPullRequest request) {
  request.peer = table_[member].identity;
  request.to = request.peer->endpoint();
  dial(now, std::move(request));
}

void PushPull::dial(TimePoint now, OperationId operation, const Peer& to, bool join) {
  PushPullRequest request{.to = to.endpoint, .operation = operation, .join = join, .since = now};
  if (!to.name.empty() && to.name.size() <= limits::name_bytes_max) {
    request.peer =
        context_.pool->intern({.name = to.name, .address = {}, .metadata = {}, .versions = {}});
  }
  if (join && operation != 0) catch_up_.on_join(now);
  dial(now, std::move(request));
}

void PushPull::dial(TimePoint now, PushPullRequest request) {
  context_.reporter.count(Counter::push_pulls);
  open(now, std::move(request));
}

void PushPull::open(TimePoint now, PushPullRequest request) {
  const StreamId stream = exchanges_.open(now + context_.config.stream_timeout,
                                          {.owner = this, .peer = request.peer, .to = request.to});
  running_[stream.value()] = std::move(request);
}

void PushPull::on_opened(const Exchange& exchange) {
  exchanges_.write(exchange.stream, question(running_[exchange.stream.value()]));
}

void PushPull::on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) {
  const PushPullRequest request = std::move(running_.extract(exchange.stream.value()).mapped());
  const auto* remote = std::get_if<wire::PushPull>(&reply);
  const auto objection = remote != nullptr ? doubt(now, request, *remote) : std::nullopt;
  std::optional<Error> error;
  if (remote == nullptr) {
    error = unexpected_reply(reply);
  } else if (!objection || objection->merge()) {  // a rejected node must not learn the members
    error = merge(now, exchange.to, *remote, &request);
  }
  exchanges_.finish(exchange.stream);
  if (error) return end(now, exchange, request, error);
  if (objection) {
    if (objection->namesake && retries_.retry_name(now, request, *objection->namesake)) {
      return context_.delayed(request.operation, objection->why);
    }
    return end(now, exchange, request, objection->why, objection->reached_self);
  }
  end(now, exchange, request, std::nullopt);
  if (auto repeat = repeat_of(now, request, *remote)) dial(now, *std::move(repeat));
}

void PushPull::on_closed(TimePoint now, const Exchange& exchange, const Error* why) {
  const PushPullRequest request = std::move(running_.extract(exchange.stream.value()).mapped());
  if (why != nullptr && why->code == Errc::busy && retries_.retry_closed(now, request)) {
    return context_.delayed(request.operation, *why);
  }
  end(now, exchange, request, missing_reply(why));
}

void PushPull::end(TimePoint now, const Exchange& exchange, const PushPullRequest& request,
                   const std::optional<Error>& why, bool reached_self) {
  if (why && request.again) on_unanswered(now, request.incremental && exchange.refused);
  if (why) report_failure(now, exchange, *why, request.operation);
  seeds_.on_end(now, request.to, !why);
  context_.done(request.operation, why, reached_self);
}

void PushPull::report_failure(TimePoint now, const Exchange& exchange, const Error& why,
                              OperationId operation) {
  context_.reporter.count(Counter::push_pulls_failed);
  if (operation != 0) return;  // the caller gets the error
  // `busy` is a connection that the peer closed or reset before it had sent anything.
  const bool is_silent =
      why.code == Errc::connection_failed || why.code == Errc::timed_out || why.code == Errc::busy;
  const bool expected = is_silent && (exchange.peer_down || exchanges_.is_down(exchange.to));
  context_.reporter.tell_limited(
      now, expected ? Fact::Level::info : Fact::Level::warning, Fact::Id::push_pull_failed,
      {{"peer", to_string(exchange.to)}, {"reason", std::string_view{why.detail}}});
}

std::optional<PushPullRequest> PushPull::repeat_of(TimePoint now, const PushPullRequest& request,
                                                   const wire::PushPull& response) const {
  if (request.is_repeat || context_.leaving) return std::nullopt;
  const auto sender = sender_of(request.to, response);
  if (sender && sender->state != static_cast<std::int64_t>(MemberState::alive)) return std::nullopt;
  const auto member = sender ? table_.find(sender->name) : table_.find(request.to);
  if (!member || table_[*member].state != MemberState::left) return std::nullopt;
  // A join stays one, so that the peer's delegate can refuse it again.
  return PushPullRequest{.to = request.to, .join = request.join, .is_repeat = true, .since = now};
}

std::optional<PushPull::Doubt> PushPull::doubt(TimePoint now, const PushPullRequest& request,
                                               const wire::PushPull& remote) {
  // Two halves of a cluster that find each other may both have the name: the others compare too.
  const bool outsider = table_.live() == 1 || name_in_use_;
  const bool joins = request.join && (request.operation != 0 || outsider);
  if (!joins && !name_in_use_) return std::nullopt;
  auto found = find_doubt(request.to, remote);
  const std::string_view name = claims_.self()->name();
  // A peer may contact a restarted node before its own join is answered.
  const bool is_new = now - context_.started < context_.config.stream_timeout;
  if (found && found->namesake && (outsider || is_new) && !std::exchange(name_in_use_, true)) {
    rejected_while_alone_ = table_.live() == 1;
    const std::string address = to_string(found->namesake->endpoint);
    context_.reporter.tell(now, Fact::Level::warning, Fact::Id::name_in_use,
                           {{"member", name}, {"address", address}});
  } else if (!found && std::exchange(name_in_use_, false)) {
    context_.reporter.tell(now, Fact::Level::info, Fact::Id::name_released, {{"member", name}});
  }
  // If the namesake is suspected or dead, the cluster may accept this node before the next reply.
  name_is_taken_ = name_in_use_ && rejected_while_alone_ && found->namesake && !found->merge();
  return joins ? std::move(found) : std::nullopt;
}

std::optional<PushPull::Doubt> PushPull::find_doubt(const Endpoint& seed,
                                                    const wire::PushPull& remote) const {
  const Identity& self = *claims_.self();
  bool others = false;
  bool ours = false;
  bool is_another_node = false;  // a seed that has left still lists this node
  wire::Records records{remote};
  while (const auto record = records.next()) {
    const bool gone = record->state == static_cast<std::int64_t>(MemberState::dead) ||
                      record->state == static_cast<std::int64_t>(MemberState::left);
    const bool is_other = record->name != self.name();
    others = others || (is_other && !gone);
    if (is_other && others) continue;
    const bool no_port = record->port == 0 || context_.config.protocol_version < 2;
    const auto at =
        Endpoint::from_address(record->address, no_port ? context_.bind_port : record->port);
    if (is_other) {
      const bool is_seed = at == seed && seed != self.endpoint();
      is_another_node = is_another_node || is_seed || !table_.find(record->name);
      continue;
    }
    const auto& former = local_.former();
    ours = at == self.endpoint() || (former && at == former->who->endpoint());
    if (!at || ours || record->state == static_cast<std::int64_t>(MemberState::left)) continue;
    const bool lives = record->state == static_cast<std::int64_t>(MemberState::alive);
    return Doubt{{Errc::name_taken, std::string{self.name()},
                  (lives ? "the member at " : "a member that may be dead, at ") + to_string(*at) +
                      (lives ? " has that name" : ", still has that name")},
                 JoinRetries::Namesake{*at, lives}};
  }
  if (others) return std::nullopt;
  const bool reached_self = ours && !is_another_node;
  const char* const why =
      reached_self ? "that is this node's own address" : "the seed reported no members";
  return Doubt{.why = {Errc::no_seed_answered, {}, why}, .reached_self = reached_self};
}

Bytes PushPull::user_state(bool join) const {
  Bytes state;
  if (context_.delegate != nullptr) state = context_.delegate->local_state(join);
  return state.size() > limits::user_state_max ? Bytes{} : state;  // no peer would take it
}

SharedBytes PushPull::question(const PushPullRequest& request) {
  if (!request.again && !request.brief) return state({.join = request.join});
  const auto places = static_cast<std::uint32_t>(table_.slots());
  About about{.first = places, .accuses_at = request.accuses_at};
  if (request.brief) about.also = table_.find(request.peer->name());
  if (request.incremental) {
    // The seed also learns of the members that joined elsewhere.
    source_sending_ = places;
    about = {.first = source_sent_, .omitted = from_source_, .sync = {.since = source_next_}};
    return std::make_shared<const LargeBytes>(encode(false, {}, about));
  }
  // Only a complete response shows whether this node's name has become free.
  if (request.again && !name_in_use_) about.sync.digest = table_.digest();
  if (request.again && places > CatchUp::large_from) about.first = places - told_when_asking;
  return std::make_shared<const LargeBytes>(encode(false, user_state(false), about));
}

PushPull::Scope PushPull::scope_of(const wire::PushPull& request) const {
  const wire::SyncFields& sync = request.sync();
  // A delegate is shown the encoded records of a join, so those keep memberlist's form.
  if (request.join() || sync.level == 0 || !uses_extensions()) {
    return {.join = request.join(), .form = sync.level > 0 ? Form::keyed : Form::memberlist};
  }
  const auto places = static_cast<std::uint32_t>(table_.slots());
  if (sync.since == 0) {
    const bool agrees = sync.digest != 0 && sync.digest == table_.digest();
    return {.form = Form::compact, .first = agrees ? places : 0};
  }
  // Up to an eighth more is sent, so that many requests share one response.
  const std::uint32_t since = std::min(sync.since, places);
  const std::uint32_t step = std::bit_floor(std::max((places - since) / 8, 1u));
  return {.form = Form::compact, .incremental = true, .first = since - since % step};
}

SharedBytes PushPull::state(const Scope& scope) {
  const Bytes users = scope.incremental ? Bytes{} : user_state(scope.join);
  Cached& cached = cached_[scope.form == Form::compact ? 2 : scope.join ? 1 : 0];
  if (cached.epoch == table_.epoch() && cached.scope == scope &&
      cached.level == formation_.level() && std::ranges::equal(cached.user_state, users)) {
    if (SharedBytes bytes = cached.bytes.lock()) return bytes;
  }
  cached.user_state.assign(users.begin(), users.end());
  cached.epoch = table_.epoch();
  cached.scope = scope;
  cached.level = formation_.level();
  const About about{.first = scope.first,
                    .form = scope.form,
                    .sync = {.digest = scope.incremental ? table_.digest() : 0}};
  auto bytes = std::make_shared<const LargeBytes>(encode(scope.join, cached.user_state, about));
  cached.bytes = bytes;
  return bytes;
}

LargeBytes PushPull::encode(bool join, Bytes user_state, const About& about) const {
  LargeBytes out;
  const auto append = [&](std::size_t bytes, const auto& write) {
    const std::size_t start = out.size();
    if (start + bytes > out.capacity()) reserve(out, 2 * (start + bytes));
    out.resize(start + bytes);
    wire::Writer writer{MutableBytes{out}.subspan(start)};
    write(writer);
    GOSSIPOD_ASSERT(writer.ok());
    out.resize(start + writer.size());
  };
  const auto append_record = [&](const Identity& who, const Belief& belief) {
    const wire::Record record{.name = who.name(),
                              .address = who.address(),
                              .port = who.endpoint().port,
                              .metadata = who.metadata(),
                              .incarnation = belief.incarnation,
                              .state = static_cast<std::int64_t>(belief.state),
                              .versions = version_bytes(who)};
    append(record_overhead_max + record.name.size() + record.metadata.size(),
           [&](wire::Writer& writer) {
             if (about.form == Form::compact) return wire::encode_compact(writer, record);
             wire::encode(writer, record);
           });
  };
  const auto append_row = [&](MemberIndex member) {
    // A dead record is only a suspicion to the receiver, so it needs no witness.
    const Row& row = table_[member];
    MemberState state = is_gone(row.state) ? row.state : row.shared_state();
    // memberlist would believe a removal at once, and gossip it as the member's own leave.
    if (row.removed && about.form == Form::memberlist) state = MemberState::dead;
    const bool is_accused = about.accuses_at && member == about.also;
    append_record(*row.identity, is_accused ? Belief{MemberState::suspect, *about.accuses_at}
                                            : Belief{state, row.incarnation});
  };
  const auto for_each_told = [&](const auto& tell) {
    if (about.also) tell(*about.also);
    const auto places = static_cast<std::uint32_t>(table_.slots());
    for (std::uint32_t place = about.first; place < places; ++place) {
      const MemberIndex member{place};
      const bool omitted = place >= about.omitted.first && place < about.omitted.end;
      if (member != context_.self && table_[member].identity && !omitted) tell(member);
    }
  };
  const auto& former = local_.former();
  std::size_t count = former ? 2 : 1;
  for_each_told([&](MemberIndex) { ++count; });
  constexpr std::size_t header_bytes_max = 96;
  out.reserve(header_bytes_max + count * row_bytes_usual + user_state.size());
  wire::PushPullHeader header{.join = join,
                              .nodes = static_cast<std::int64_t>(count),
                              .user_state_length = static_cast<std::int64_t>(user_state.size())};
  if (uses_extensions()) {
    header.sync = formation_.level();
    header.next = static_cast<std::uint32_t>(table_.slots());
    header.since = about.sync.since;
    header.digest = about.sync.digest;
  }
  append(header_bytes_max, [&](wire::Writer& writer) { wire::encode(writer, header); });
  // Whoever knows us at our old address has to take leave of that first.
  if (former) append_record(*former->who, {MemberState::left, former->number});
  append_row(context_.self);
  for_each_told(append_row);
  gossipod::append(out, user_state);
  shrink_to_fit(out);
  return out;
}

void PushPull::make_room(std::size_t newcomers) {
  const std::size_t room = context_.config.members_max - table_.size();
  if (newcomers <= table_.size() / 8 || newcomers > room) return;
  table_.reserve(table_.size() + newcomers);
  context_.events.reserve(context_.events.size() + newcomers + 1);
}

void PushPull::take_some(wire::Records& records, std::vector<wire::Record>& some) const {
  some.clear();
  std::array<std::string_view, MemberTable::expected_max> names;
  while (some.size() < names.size()) {
    auto record = records.next();
    if (!record) break;
    names[some.size()] = record->name;
    some.push_back(*record);
  }
  table_.expect(std::span{names}.first(some.size()));
}

void PushPull::take(TimePoint now, const Endpoint& from, const wire::Record& record,
                    std::string_view self, std::string_view sender, bool is_own_join) {
  switch (record.state) {
    case static_cast<std::int64_t>(MemberState::alive): {
      const wire::Alive alive{.incarnation = record.incarnation,
                              .node = record.name,
                              .address = record.address,
                              .port = record.port,
                              .metadata = record.metadata,
                              .versions = record.versions};
      // When join() returns, the application expects all members of the seed.
      if (!is_own_join && record.name != sender && forgotten_.defers(now, alive, std::nullopt))
        return;
      return claims_.on_alive(now, from, alive);
    }
    case static_cast<std::int64_t>(MemberState::left): {
      const bool is_own = record.name == sender;
      return claims_.on_dead(
          now,
          {.incarnation = record.incarnation,
           .node = record.name,
           .from = record.name,
           .removed = !is_own},
          is_own ? Endpoint::from_address(record.address, record.port) : std::nullopt);
    }
    case static_cast<std::int64_t>(MemberState::suspect):
      return claims_.on_indirect_suspect(
          now, {.incarnation = record.incarnation, .node = record.name, .from = self});
    case static_cast<std::int64_t>(MemberState::dead):
      return claims_.on_suspect(
          now, {.incarnation = record.incarnation, .node = record.name, .from = self},
          std::nullopt);
    default:
      return;  // a state of the future
  }
}

bool PushPull::is_brief_accusation(const wire::PushPull& request) const {
  constexpr std::size_t brief_records_max = 3;  // the sender, its former address, and this node
  if (request.join() || request.size() > brief_records_max) return false;
  wire::Records records{request};
  while (const auto record = records.next()) {
    const bool accuses = record->state != static_cast<std::int64_t>(MemberState::alive);
    if (accuses && record->name == claims_.self()->name()) return true;
  }
  return false;
}

bool PushPull::is_rejoin_during_leave(const wire::PushPull& request) const {
  if (!request.join() || !claims_.has_doubts()) return false;
  wire::Records records{request};
  while (const auto record = records.next()) {
    if (claims_.defers_leave_of(record->name)) return true;
  }
  return false;
}

// gossipod sends its own record first. memberlist sends its records in any order.
std::optional<wire::Record> PushPull::sender_of(const Endpoint& from,
                                                const wire::PushPull& remote) {
  auto first = wire::Records{remote}.next();
  if (!first || remote.sync().level > 0) return first;
  const auto at = Endpoint::from_address(first->address, first->port);
  return at && at->ip == from.ip ? first : std::nullopt;
}

std::optional<Error> PushPull::merge(TimePoint now, const Endpoint& from,
                                     const wire::PushPull& remote, const PushPullRequest* ours) {
  const Versions versions = table_[context_.self].identity->versions();
  if (const auto member = incompatible(versions, remote)) {
    return Error{Errc::protocol, "versions",
                 "incompatible protocol version of member " + *member +
                     std::string{version_remedy(versions, remote)}};
  }
  if (remote.join() && context_.delegate != nullptr) {
    if (std::string reason = context_.delegate->refuse_merge(remote); !reason.empty()) {
      return Error{Errc::vetoed, "merge", std::move(reason)};
    }
  }
  formation_.on_push_pull(uses_extensions() ? remote.sync().level : 0);
  if (ours == nullptr && remote.join()) {
    joined_by_at_ = now;
    if (source_) formation_.end();  // with several seeds, none of them knows every newcomer
  }
  // Alone, we have nobody to tell: those who are told of in an answer know one another. Few we tell
  // of all the same: where a few start together each word counts, and costs little. And it says
  // nothing of a burst that a cluster is large.
  const bool alone = table_.size() == 1 && remote.size() > told_on_up_to;
  const bool again = ours != nullptr && ours->again;
  // In a large burst others are told by who tells us, or will ask; but a joiner nobody knows yet.
  const bool mass_start = phase_.mass_start && formation_.is_forming();
  const bool burst = (catch_up_.keeps_to_itself(table_.size()) || mass_start) && !remote.join();
  const bool common = again || burst || (ours != nullptr && alone);
  const std::uint64_t learned = claims_.learned();
  const auto places_before = static_cast<std::uint32_t>(table_.slots());
  claims_.keep_to_ourselves(common);
  if (ours != nullptr && (alone || ours->incremental)) make_room(remote.size());
  const std::string self{claims_.self()->name()};
  const std::string_view sender = sender_of(from, remote).value_or(wire::Record{}).name;
  const bool is_own_join = ours != nullptr && ours->operation != 0;
  wire::Records records{remote};
  std::vector<wire::Record> some;
  some.reserve(MemberTable::expected_max);
  do {
    take_some(records, some);
    for (const wire::Record& record : some) take(now, from, record, self, sender, is_own_join);
  } while (!some.empty());
  if (common) taught_ += claims_.learned() - learned;
  claims_.keep_to_ourselves(false);
  if (ours != nullptr && (ours->join || ours->incremental) && uses_extensions()) {
    note_source(remote);
    source_sent_ = ours->join ? places_before : source_sending_;
    from_source_ = {places_before, static_cast<std::uint32_t>(table_.slots())};
  }
  if (again) continue_catch_up(now, *ours, remote);
  if (alone && ours != nullptr) catch_up_.on_seed_kept(now, table_.size());
  if (!remote.user_state().empty() && context_.delegate != nullptr) {
    context_.delegate->merge_remote_state(remote.user_state(), remote.join());
  }
  return std::nullopt;
}

}  // namespace gossipod::swim
