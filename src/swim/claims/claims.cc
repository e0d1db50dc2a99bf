#include "swim/claims/claims.h"

#include <gossipod/limits.h>

#include <cstdint>
#include <limits>
#include <string>
#include <utility>

#include "swim/claims/claim_checks.h"
#include "swim/common/alive_message.h"
#include "swim/common/formulas.h"

namespace gossipod::swim {
namespace {

std::size_t bytes_of(const IdentityFields& fields) {
  return fields.name.size() + fields.metadata.size();
}

bool keeps_history(const Config& config) {
  return config.flap_damping || config.adaptive_ack_timeout;
}

std::string_view reason_of(Counter full) {
  switch (full) {
    case Counter::drop_members:
      return "too many members";
    case Counter::drop_source_members:
      return "too many members from one address";
    case Counter::drop_source_names:
      return "too many bytes of names from one address";
    default:
      return "too many bytes of names";
  }
}

}  // namespace

// --- Alive messages

void Claims::on_alive(TimePoint now, const Endpoint& from, const wire::Alive& claim) {
  if (claim.port != context_.port_of(claim.port)) {
    wire::Alive with_port = claim;
    with_port.port = context_.bind_port;
    return on_alive(now, from, with_port);
  }
  if (!within_limits(claim))
    return report_.refuse(now, Counter::drop_invalid_claim, claim.node, "invalid");
  if (!allowed(claim))
    return report_.refuse(now, Counter::drop_source, claim.node,
                          "address is not in an allowed network");

  const auto known = table_.find(claim.node);
  if (known == context_.self && context_.leaving) return;
  Delegate* delegate = context_.delegate;
  if (known && *known != context_.self && delegate == nullptr &&
      says_nothing_new(claim, *table_[*known].identity, table_[*known].incarnation)) {
    return context_.reporter.count(Counter::claims_stale);  // by far the most common case
  }
  IdentityFields fields = fields_of(claim);
  if (delegate != nullptr && !delegate->accept_alive(fields)) {
    return report_.refuse(now, Counter::drop_invalid_claim, claim.node, "vetoed");
  }

  if (beyond_living(claim.incarnation)) {
    return report_.refuse(now, Counter::drop_invalid_claim, claim.node, "incarnation");
  }
  // Incarnation 0 is never newer than an existing entry, so it could not become a member.
  if (claim.incarnation == Incarnation{} && (!known || is_gone(table_[*known].state))) {
    return report_.refuse(now, Counter::drop_invalid_claim, claim.node, "incarnation 0");
  }
  if (!known) {
    if (const auto full = no_room(now, from, fields)) {
      return report_.refuse(now, *full, claim.node, reason_of(*full));
    }
    const MemberIndex member =
        table_.add(context_.pool->intern(fields), {MemberState::dead, Incarnation{}}, now);
    return adopt(now, member, table_[member].identity, claim.incarnation);
  }

  const Row& row = table_[*known];
  if (row.identity->endpoint() != *Endpoint::from_address(claim.address, claim.port)) {
    if (!may_move(now, *known, claim, fields)) return;
  } else if (*known == context_.self) {
    return refutation_.on_alive_self(now, claim);
  } else if (!overrides({MemberState::alive, claim.incarnation}, row.belief())) {
    return context_.reporter.count(Counter::claims_stale);
  } else if (const auto full = no_room_to_grow(now, from, row, fields)) {
    return report_.refuse(now, *full, claim.node, reason_of(*full));
  }
  // An update without versions keeps the known ones.
  if (fields.versions == Versions{}) fields.versions = row.identity->versions();
  adopt(now, *known, context_.pool->intern(fields), claim.incarnation);
}

void Claims::on_deferred_alive(TimePoint now, const Identity& who, Incarnation incarnation) {
  on_alive(now, who.endpoint(), alive_message(who, incarnation));
}

// A name can move to another address only after its owner has left, or has been dead for
// dead_reclaim_time, and only with a newer incarnation. A node that restarts elsewhere starts with
// a low incarnation, learns its old state when it joins, and refutes it with a higher one.
bool Claims::may_move(TimePoint now, MemberIndex known, const wire::Alive& claim,
                      const IdentityFields& fields) {
  const Row& row = table_[known];
  const Endpoint to = *Endpoint::from_address(claim.address, claim.port);
  if (known == context_.self && local_.is_former_self(to, claim.incarnation)) {
    context_.reporter.count(Counter::claims_stale);
    return false;
  }
  if (moves_.take_back(now, row.identity, row.incarnation, to, claim.incarnation)) return true;
  // A member that is back at another address has left its old one, so that leave is not stale.
  // A known namesake is back only if its message is newer than the leave, which may be its own.
  const DeferredClaim* const waiting = deferred_.find(claim.node);
  if (waiting != nullptr && waiting->belief.state == MemberState::left &&
      (claim.incarnation > waiting->belief.incarnation || !has_conflict(now, known))) {
    apply_deferred(now, *deferred_.take(claim.node));
  }
  const Duration reclaim = context_.config.dead_reclaim_time;
  const bool free =
      row.state == MemberState::left ||
      (row.state == MemberState::dead && reclaim > Duration{0} && now - row.changed > reclaim);
  if (free && claim.incarnation <= row.incarnation) {
    context_.reporter.count(Counter::claims_stale);
    return false;
  }
  // Only a leave can be taken back: a dead member that resumes must not evict its replacement.
  if (free && row.state == MemberState::dead) return true;
  if (free && moves_.move(now, row.identity, row.incarnation)) return true;
  if (!free && row.state == MemberState::dead && reclaim > Duration{0}) {
    // It is applied after the reclaim time, because it may not be gossiped again for long.
    const Belief back{MemberState::alive, claim.incarnation};
    if (claim.incarnation <= row.incarnation || deferred_rejoins_.covers(claim.node, back))
      return false;
    deferred_rejoins_.take(claim.node);
    if (deferred_rejoins_.size() < limits::moved_names_max) {
      deferred_rejoins_.add(
          {context_.pool->intern(fields), {}, back, row.changed + reclaim + Duration{1}});
    }
    return false;
  }

  context_.reporter.count(Counter::conflicts);
  if (conflicts_.add(now, row.identity, to)) {
    table_.forget_sources(row.identity->endpoint());  // one may be the namesake's
    context_.reporter.tell_limited(now, Fact::Level::warning, Fact::Id::conflict,
                                   {{"member", claim.node},
                                    {"known", to_string(row.identity->endpoint())},
                                    {"claimed", to_string(to)}});
    report_.emit(Event::Kind::conflict, known, context_.pool->intern(fields));
  }
  if (known == context_.self) refutation_.keep_our_name(now, claim.incarnation);
  return false;
}

// Returns the drop counter if no further member can be admitted.
std::optional<Counter> Claims::no_room(TimePoint now, const Endpoint& from,
                                       const IdentityFields& fields) {
  if (table_.size() >= context_.config.members_max) return Counter::drop_members;
  if (context_.pool->full()) return Counter::drop_names;
  return admissions_.admit(now, from, {.members = 1, .bytes = bytes_of(fields)});
}

// Limits metadata growth after admission. Suspect and returning members are exempt, because an
// attacker who fills the memory could otherwise block their refutations.
std::optional<Counter> Claims::no_room_to_grow(TimePoint now, const Endpoint& from, const Row& row,
                                               const IdentityFields& fields) {
  const std::size_t before = row.identity->name().size() + row.identity->metadata().size();
  const std::size_t after = bytes_of(fields);
  if (after <= before || row.state != MemberState::alive) return std::nullopt;
  if (context_.pool->full()) return Counter::drop_names;
  return admissions_.admit(now, from, {.members = 0, .bytes = after - before});
}

bool Claims::allowed(const wire::Alive& claim) const {
  if (context_.config.allowed.empty()) return true;
  const auto endpoint = Endpoint::from_address(claim.address, claim.port);
  return endpoint && context_.config.allows(*endpoint);
}

void Claims::adopt(TimePoint now, MemberIndex member, IdentityRef identity,
                   Incarnation incarnation) {
  const MemberState before = table_[member].state;
  const bool unknown = table_[member].incarnation == Incarnation{};
  const bool unreported = table_[member].unreported;
  const Identity& known = *table_[member].identity;
  const bool moved = known.endpoint() != identity->endpoint();
  const bool changed = moved || !std::ranges::equal(known.metadata(), identity->metadata());
  if (moved) observed_.history.forget(known.name());
  lift_suspicion(now, member);
  table_.set_identity(member, std::move(identity));
  table_.set_incarnation(member, incarnation);
  if (before != MemberState::alive) {
    table_.set_state(member, MemberState::alive, now);
    if (const Reconnect::Lost* lost = reconnect_.find(table_[member].identity->name())) {
      // If it has not refuted its death, an old report of that death applies to it again.
      const bool has_refuted = incarnation > lost->incarnation;
      stale_.note_end_of_silence(now, has_refuted ? std::optional{member} : std::nullopt);
    }
    report_.log_state(member);
  }
  report_.remember(now, member);
  context_.reporter.count(Counter::claims_alive);
  if (context_.config.level != Level::basic) {
    if (!unknown || !to_ourselves_) dissemination_.tell_alive(member, 0, unknown);
  } else if (is_gone(before)) {
    direct_.greet(member);  // without gossip, it would not learn of this node
  }
  update_history(now, member, before == MemberState::dead);
  if (is_gone(before)) {
    ++learned_;
    reconnect_.on_found(table_[member].identity->name());
    if (member != context_.self) table_.absences().on_alive(now, *table_[member].identity);
    context_.reporter.count(Counter::joins);
    report_.log(now, Fact::Id::joined, member);
    return report_.emit(Event::Kind::join, member);
  }
  if (before == MemberState::suspect) {
    dissemination_.hurry(1);
    report_alive_again(now, member, unreported);
  }
  if (changed) report_.emit(Event::Kind::update, member);
}

// The member is alive at a new incarnation, or new to the table. It may have restarted.
void Claims::update_history(TimePoint now, MemberIndex member, bool was_dead) {
  const std::string_view name = table_[member].identity->name();
  if (!observed_.history.has(name)) return;
  if (was_dead && context_.config.adaptive_ack_timeout) {
    observed_.history.on_return(now, name, suspicion_low(context_.config, table_.size()));
  }
  // Every member sends this query, so add jitter in proportion to the cluster size.
  constexpr int askers_per_interval = 256;
  const Duration spread = context_.config.probing_interval *
                          static_cast<Duration::rep>(table_.size()) / askers_per_interval;
  observed_.history.ask_at(name, now + context_.rng.below(spread + Duration{1}));
}

void Claims::apply_due_rejoins(TimePoint now) {
  while (const auto back = deferred_rejoins_.poll_due(now)) {
    on_deferred_alive(now, *back->who, back->belief.incarnation);
  }
}

void Claims::forget_newcomers() {
  for (std::uint32_t place = 0; place < table_.slots(); ++place) {
    const MemberIndex member{place};
    if (member == context_.self) continue;  // no other member would announce this node
    if (dissemination_.tells_of_newcomer(member)) dissemination_.forget(member);
  }
}

void Claims::remind(MemberIndex member) {
  const Row& row = table_[member];
  const bool quiet = row.state == MemberState::alive && row.told == no_slot &&
                     !defers_leave_of(row.identity->name());
  if (quiet && context_.config.level != Level::basic) dissemination_.tell_alive(member);
}

// --- Suspect messages

void Claims::on_suspect(TimePoint now, const wire::Suspect& claim, const Sender& sender) {
  const auto member = accused(now, claim.node, claim.from, claim.incarnation);
  if (!member) return;
  if (!sender &&
      stale_.defers(now, *member, {MemberState::suspect, claim.incarnation}, claim.from, sender)) {
    return;
  }
  const bool unreported =
      table_[*member].state == MemberState::alive &&
      stale_.may_be_stale(now, *member, MemberState::suspect, claim.from, sender);
  accuse(now, *member, claim.incarnation, table_.identity_named(claim.from), Cause::claim,
         unreported);
}

void Claims::on_indirect_suspect(TimePoint now, const wire::Suspect& claim) {
  const auto member = accused(now, claim.node, claim.from, claim.incarnation);
  if (!member) return;
  const Row& row = table_[*member];
  if (row.suspicion != no_slot && row.incarnation == claim.incarnation) {
    return context_.reporter.count(Counter::claims_stale);
  }
  on_suspect(now, claim, std::nullopt);
}

std::optional<MemberIndex> Claims::accused(TimePoint now, std::string_view node,
                                           std::string_view from, Incarnation incarnation) {
  if (!within_limits(from)) {
    report_.refuse(now, Counter::drop_invalid_claim, "", "invalid reporter name");
    return std::nullopt;
  }
  const auto member = table_.find(node);
  if (!member || incarnation < table_[*member].incarnation) {
    context_.reporter.count(Counter::claims_stale);
    if (member == context_.self) refutation_.refute_again(now);
    return std::nullopt;
  }
  // Refute a suspicion of this node whenever possible, even at an incarnation that would be
  // rejected for other members: a member whose probe failed may suspect us at any incarnation.
  if (member == context_.self ? !answerable(incarnation) : beyond_accusing(incarnation)) {
    report_.refuse(now, Counter::drop_invalid_claim, node, "incarnation");
    return std::nullopt;
  }
  return member;
}

void Claims::accuse(TimePoint now, MemberIndex member, Incarnation incarnation,
                    const IdentityRef& from, Cause cause, bool unreported) {
  const Row& row = table_[member];
  if (row.suspicion != no_slot && incarnation == row.incarnation) {
    const bool confirmed = suspicions_.confirm(row.suspicion, from, now);
    if (confirmed) report_.log(now, Fact::Id::confirmed, member, from->name());
    if (row.local) {
      // Its timeout may have been set to start later.
      if (cause == Cause::claim) {
        suspicions_.change(row.suspicion, usual_course(now, member), now, now);
      }
      return share_suspicion(now, member, from);
    }
    if (!confirmed) return context_.reporter.count(Counter::claims_stale);
    return spread_accusation(member, MemberState::suspect, from);
  }
  // A suspicion of a newer incarnation means that the member refuted the older one and we missed
  // it. The older suspicion was false, so the timeout restarts. The refutation may be old, though,
  // so a failed check of our own still counts and selects the shortest timeout.
  if (row.suspicion != no_slot) {
    const Suspicions::Outcome before = suspicions_.outcome(row.suspicion);
    const bool was_unreported = row.unreported;
    lift_suspicion(now, member);
    begin_suspicion(now, member, incarnation, from, now);
    table_.set_unreported(member, was_unreported);
    if (before.checked) suspicions_.carry_over(row.suspicion, before.deadline);
    return share_suspicion(now, member, from);
  }
  if (!overrides({MemberState::suspect, incarnation}, row.belief())) {
    return context_.reporter.count(Counter::claims_stale);
  }
  if (member == context_.self) return refutation_.refute(now, incarnation, from->name());

  begin_suspicion(now, member, incarnation, from, now);
  share_suspicion(now, member, from);
  if (unreported) return table_.set_unreported(member, true);
  report_suspect(now, member, from, cause);
}

Suspicions::Course Claims::usual_course(TimePoint now, MemberIndex member) const {
  const Duration low = damped(now, member, suspicion_low(context_.config, table_.size()));
  const Duration round_trip = observed_.round_trip_to(table_[member].identity->name());
  const bool calls = context_.config.last_calls || context_.config.verification;
  // memberlist also expects confirmations from members that are gone, until it forgets them.
  const std::size_t members =
      may_skip_confirmations(context_.config, low)
          ? table_.size_without_left(context_.self) - table_.count(MemberState::dead)
          : table_.size();
  return {.low = low + round_trip,
          .high = low * context_.config.suspicion_max_multiplier + round_trip,
          .wanted = confirmations_wanted(context_.config.suspicion_multiplier, members),
          .first_call = low - std::min(low / 2, 4 * context_.config.ack_timeout),
          .call_gap = calls ? context_.config.ack_timeout : Duration{0},
          .late_gap = context_.config.probing_interval};
}

void Claims::begin_suspicion(TimePoint now, MemberIndex member, Incarnation incarnation,
                             const IdentityRef& from, TimePoint start) {
  table_.set_incarnation(member, incarnation);
  table_.set_state(member, MemberState::suspect, now);
  table_.absences().on_absent(now, *table_[member].identity, true);
  table_.row(member).suspicion = suspicions_.begin(member, from, usual_course(now, member), start);
}

void Claims::share_suspicion(TimePoint now, MemberIndex member, const IdentityRef& from) {
  table_.set_local(member, false);
  report_.remember(now, member, from);
  spread_accusation(member, MemberState::suspect, from);
}

void Claims::report_suspect(TimePoint now, MemberIndex member, const IdentityRef& from,
                            Cause cause) {
  context_.reporter.count(Counter::claims_suspect);
  report_.log(now, Fact::Id::suspected, member, from->name());
  report_.log_state(member, from->name(), {cause});
  report_.emit(Event::Kind::suspect, member, from, {cause});
}

void Claims::report_alive_again(TimePoint now, MemberIndex member, bool unreported) {
  observed_.losses.on_sign(now);
  table_.absences().on_alive(now, *table_[member].identity);
  if (unreported) return;
  report_.log(now, Fact::Id::alive_again, member);
  report_.emit(Event::Kind::alive, member);
}

// Without gossip, a node sends only the updates that it originates.
void Claims::spread_accusation(MemberIndex member, MemberState state, const IdentityRef& from) {
  const bool ours = from->name() == self()->name();
  if (context_.config.level == Level::basic && !ours) return;
  // Few members detect a death themselves. With a single round to five members each, one member in
  // 150 would miss it.
  dissemination_.hurry(state == MemberState::suspect ? 1 : 3);
  dissemination_.tell_accusation(member, state, from);
}

void Claims::lift_suspicion(TimePoint now, MemberIndex member) {
  std::uint32_t& slot = table_.row(member).suspicion;
  if (slot == no_slot) return;
  suspicions_.lift(slot);
  slot = no_slot;
  if (stale_.is_silent(now, member)) stale_.note_end_of_silence(now, member);
}

void Claims::reveal_suspicion(TimePoint now, MemberIndex member) {
  if (!table_[member].unreported) return;
  table_.set_unreported(member, false);
  report_suspect(now, member, suspicions_.outcome(table_[member].suspicion).accuser, Cause::claim);
}

void Claims::apply_deferred(TimePoint now, const DeferredClaim& accusation) {
  const auto member = table_.find_unmoved(*accusation.who);
  const auto [state, incarnation] = accusation.belief;
  if (!member || !overrides(accusation.belief, table_[*member].belief())) return;
  if (state == MemberState::left) {
    return apply_death(now, *member, incarnation, accusation.reporter,
                       {.cause = Cause::goodbye, .local = accusation.local, .removed = true});
  }
  if (state == MemberState::dead && !accusation.answered) {
    return apply_death(now, *member, incarnation, accusation.reporter, {Cause::claim});
  }
  // A member that answers is not dead. A suspicion reaches it on more paths than the challenge.
  accuse(now, *member, incarnation, accusation.reporter, Cause::claim, accusation.answered);
}

Duration Claims::damped(TimePoint now, MemberIndex member, Duration timeout) const {
  if (!context_.config.flap_damping) return timeout;
  return observed_.history.damped(now, table_[member].identity->name(), timeout);
}

void Claims::apply_due_accusations(TimePoint now) {
  while (const auto accusation = deferred_.poll_due(now)) apply_deferred(now, *accusation);
}

// --- Dead and leave messages

void Claims::on_dead(TimePoint now, const wire::Dead& claim, const Sender& sender) {
  const bool is_leave = claim.from == claim.node;
  if (is_leave && !beyond_accusing(claim.incarnation))
    restore_lost(now, claim.node, claim.incarnation);
  if (const auto member = accused(now, claim.node, claim.from, claim.incarnation)) {
    if (is_leave && table_[*member].state == MemberState::dead) {
      return mark_dead_as_left(now, *member, claim.incarnation);
    }
    if (is_leave && stale_.defers_leave(now, *member, claim, sender)) return;
    if (!is_leave &&
        stale_.defers(now, *member, {MemberState::dead, claim.incarnation}, claim.from, sender)) {
      return;
    }
    // Since an old leave, the member may have rejoined the others with the same incarnation.
    const bool is_old = is_leave && !sender && claim.removed == 0 && !has_conflict(now, *member);
    apply_death(now, *member, claim.incarnation, table_.identity_named(claim.from),
                {.cause = is_leave ? Cause::goodbye : Cause::claim,
                 .local = is_old,
                 .removed = is_old || (is_leave && claim.removed != 0)});
  }
}

void Claims::apply_death(TimePoint now, MemberIndex member, Incarnation incarnation,
                         const IdentityRef& from, Reason reason) {
  if (const std::uint32_t slot = table_[member].suspicion; slot != no_slot) {
    Suspicions::Outcome before = suspicions_.outcome(slot);
    reason.accuser = std::move(before.accuser);
    reason.confirmations = before.confirmations;
  }
  mark_dead(now, member, incarnation, from, reason);
}

bool Claims::remove(TimePoint now, std::string_view name) {
  constexpr Incarnation any{std::numeric_limits<std::uint32_t>::max()};
  restore_lost(now, name, any);
  const auto member = table_.find(name);
  if (!member || *member == context_.self) return false;
  const IdentityRef from = table_[*member].identity;
  const Incarnation incarnation = table_[*member].incarnation;
  if (table_[*member].state == MemberState::dead) {
    mark_dead_as_left(now, *member, incarnation);
  } else {
    mark_dead(now, *member, incarnation, from, {.cause = Cause::removal, .removed = true});
  }
  if (context_.config.level == Level::basic) {  // this node originates the removal
    dissemination_.tell_accusation(*member, MemberState::left, from);
  }
  return true;
}

// Restores a reaped member that is still on the reconnect list as dead, so that its removal can be
// gossiped.
void Claims::restore_lost(TimePoint now, std::string_view name, Incarnation incarnation) {
  if (table_.find(name) || table_.size() >= context_.config.members_max) return;
  const Reconnect::Lost* lost = reconnect_.find(name);
  if (lost == nullptr || lost->incarnation > incarnation) return;
  table_.add(lost->who, {MemberState::dead, lost->incarnation}, now);
}

// Changes a dead member to left, after a removal or a late leave message. Reconnect attempts stop,
// and each node forwards the change once. memberlist keeps the member as dead.
void Claims::mark_dead_as_left(TimePoint now, MemberIndex member, Incarnation incarnation) {
  const IdentityRef from = table_[member].identity;
  reconnect_.on_found(from->name());
  table_.set_incarnation(member, incarnation);
  table_.set_state(member, MemberState::left, now);
  table_.set_removed(member, true);
  report_.log_state(member, {}, {Cause::removal});
  report_.remember(now, member, from);
  context_.reporter.count(Counter::claims_dead);
  spread_accusation(member, MemberState::left, from);
}

void Claims::mark_dead(TimePoint now, MemberIndex member, Incarnation incarnation,
                       const IdentityRef& given, const Reason& reason) {
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): `given` may change below
  const IdentityRef from = given;
  const Row& row = table_[member];
  const bool self_reported = from->name() == row.identity->name();
  // A member that is gone while its leave is deferred has not failed.
  const auto deferred = deferred_.take(row.identity->name());
  if (deferred && !self_reported && deferred->belief.state == MemberState::left &&
      deferred->belief.incarnation >= incarnation) {
    return apply_deferred(now, *deferred);
  }
  const MemberState gone = self_reported ? MemberState::left : MemberState::dead;
  if (!overrides({gone, incarnation}, row.belief())) {
    return context_.reporter.count(Counter::claims_stale);
  }
  if (member == context_.self && !context_.leaving) {
    if (context_.config.on_own_death == OwnDeath::leave) return give_up(now, from->name());
    return refutation_.refute(now, incarnation, from->name());
  }

  // For flap damping. A crash that closes a bond is suspected only briefly.
  const TimePoint suspected_at = row.changed;
  const bool was_silent = stale_.is_silent(now, member);
  lift_suspicion(now, member);
  table_.set_incarnation(member, incarnation);
  table_.set_state(member, gone, now);
  report_.remember(now, member, from);
  if (member == context_.self) {
    dissemination_.tell_farewell(member, 0, from);
  } else {
    if (!self_reported) {
      reconnect_.on_lost(now, row.identity, incarnation, reason.cause == Cause::suspicion);
      // A leave must not rely on any verdict except a closed bond until another member answers.
      const bool is_doubtful = reason.evidence != Evidence::bond_ended &&
                               (context_.departing || reason.evidence != Evidence::none);
      if (is_doubtful) observed_.isolation.on_unexplained_loss(now);
      // Without a witness the link that flapped may be our own, unless there is no other.
      const bool has_witness = !reason.local || reason.confirmations > 0;
      const bool flapped =
          was_silent && (has_witness || table_.size_without_left(context_.self) == 2);
      if (flapped && keeps_history(context_.config)) {
        observed_.history.add_flap(now, row.identity, suspected_at);
      }
    }
    table_.absences().on_absent(now, *row.identity);
    if (self_reported && !reason.removed) table_.absences().on_leave(*row.identity);
    observed_.history.on_death(row.identity->name());
    table_.set_local(member, reason.local);
    table_.set_removed(member, reason.removed);
    if (!reason.local) spread_accusation(member, gone, from);
    // memberlist would apply a late copy to a process that has just restarted elsewhere.
    const bool may_hit_successor =
        reason.local || (!reason.removed && !comparison_.is_ours(member));
    if (self_reported && may_hit_successor) changes_.withhold(member);
  }
  context_.reporter.count(Counter::claims_dead);
  context_.reporter.count(Counter::leaves);
  report_.log(now, self_reported ? Fact::Id::member_left : Fact::Id::died, member, from->name());
  report_.log_state(member, from->name(), reason);
  report_.emit(self_reported ? Event::Kind::leave : Event::Kind::dead, member, from, reason);
}

IdentityRef Claims::leave(TimePoint now, std::string_view by) {
  context_.leaving = true;
  IdentityRef from = by.empty() ? self() : table_.identity_named(by);
  if (!is_gone(table_[context_.self].state)) {
    mark_dead(now, context_.self, table_[context_.self].incarnation, from,
              {by.empty() ? Cause::goodbye : Cause::claim});
  }
  return from;
}

// The cluster declared this node dead, and Config::on_own_death says to leave.
void Claims::give_up(TimePoint now, std::string_view accuser) {
  context_.reporter.tell(now, Fact::Level::warning, Fact::Id::gave_up, {{"by", accuser}});
  leave(now);
}

}  // namespace gossipod::swim
