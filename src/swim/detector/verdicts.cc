// The membership updates that the local failure detector creates, and which of them are gossiped.
//
// A suspicion is gossiped unless the fault may be local. A death is gossiped only if another member
// agrees and our network worked recently. Otherwise the state stays local (Row::local).
#include <algorithm>

#include "swim/members/claims.h"

namespace gossipod::swim {

void Claims::suspect(TimePoint now, MemberIndex member, const Finding& finding) {
  const Row& row = table_[member];
  if (context_.config.level != Level::suspicion) {
    return mark_dead(now, member, row.incarnation, self(), {Cause::own_probe});
  }
  if (finding.local && row.state == MemberState::alive) {
    begin_suspicion(now, member, row.incarnation, self(), std::max(now, finding.suspect_at));
    table_.set_local(member, true);
    report_suspect(now, member, self(), Cause::own_probe);
  } else if (row.suspicion == no_slot || (row.local && !finding.local)) {
    accuse(now, member, row.incarnation, self(), Cause::own_probe);
  } else {
    confirm(now, member, finding);
  }
  if (row.suspicion == no_slot) return;

  Suspicions::Course course = usual_course(now, member);
  course.checked = finding.checked;
  course.witnessed = finding.witnessed;
  TimePoint start = finding.suspect_at;
  const Duration tolerated = context_.history.damped(now, row.identity->name(), finding.tolerated);
  if (tolerated > Duration{0} && tolerated <= course.low) {
    course.low = tolerated;
    course.high = tolerated * context_.config.suspicion_max_multiplier;
    course.first_call = tolerated / 2;
    // Dead members that are still in the table cannot confirm.
    const std::size_t live = table_.live();
    if (live - 2 < course.wanted) course.wanted = static_cast<std::uint32_t>(live - 2);
    // However long the probes took, leave half of the timeout for a refutation.
    start = std::min(start, std::max(finding.silent_since, now - tolerated / 2));
  }
  suspicions_.change(row.suspicion, course, start, now);
}

// Our own confirmation always shortens our timeout, but is not sent if the fault may be ours.
void Claims::confirm(TimePoint now, MemberIndex member, const Finding& finding) {
  const std::uint32_t slot = table_[member].suspicion;
  const Suspicions::Outcome before = suspicions_.outcome(slot);
  const bool counted = suspicions_.confirm(slot, self(), now);
  if (counted) note(now, Fact::Id::confirmed, member, self()->name());
  const bool withheld = context_.config.self_doubt && finding.witnessed && !before.witnessed &&
                        suspicions_.is_accuser(slot, self()->name());
  if (!finding.local && (counted || withheld)) {
    spread_accusation(member, MemberState::suspect, self());
  }
}

void Claims::answered(TimePoint now, MemberIndex member) {
  const Row& row = table_[member];
  if (row.suspicion == no_slot) return;
  if (row.local) {
    lift_suspicion(now, member);
    table_.set_state(member, MemberState::alive, now);
    note_state(member);
    return report_alive_again(now, member);
  }
  if (!context_.config.last_calls) return;
  suspicions_.begin_anew(row.suspicion, usual_course(now, member), now);
  context_.reporter.count(Counter::suspects_answered);
}

void Claims::conclude_dead(TimePoint now, MemberIndex member, Evidence evidence, bool witnessed) {
  const Row& row = table_[member];
  if (row.suspicion == no_slot) return;
  const Suspicions::Outcome outcome = suspicions_.outcome(row.suspicion);
  const bool local = context_.config.self_doubt && !witnessed;
  mark_dead(now, member, row.incarnation, self(),
            {Cause::suspicion, outcome.accuser, outcome.confirmations, evidence, local});
}

// A dead message normally follows its suspicion after a delay. If both arrive together, and the
// sender or other members were recently unreachable, it probably came from across a partition.
bool Claims::defers_death(TimePoint now, MemberIndex member, const wire::Dead& claim) {
  constexpr Duration suspicion_just_heard = std::chrono::milliseconds{100};
  const Row& row = table_[member];
  if (!context_.config.self_doubt || member == context_.self || is_gone(row.state)) return false;
  if (deferred_.has(claim.node, claim.incarnation)) return true;
  if (row.state == MemberState::suspect) {
    // A suspicion from a push-pull is in our own name, and has not been gossiped before.
    const Suspicions::Outcome outcome = suspicions_.outcome(row.suspicion);
    const bool from_table = !outcome.checked && outcome.accuser->name() == self()->name();
    const Duration recent = from_table ? context_.config.ack_timeout : suspicion_just_heard;
    if (now - row.changed >= recent) return false;
  }
  const auto sender = table_.find(claim.from);
  const bool sender_is_dead = sender && table_[*sender].state == MemberState::dead;
  if (!deferred_.has_room() || !(sender_is_dead || others_were_silent(now, member))) return false;
  deferred_.add(
      {row.identity, accuser(claim.from), claim.incarnation, now + context_.config.ack_timeout});
  return true;
}

// A killed process is suspected for a fraction of a second, so crashes alone do not count.
bool Claims::is_silent(TimePoint now, MemberIndex member) const {
  const Row& row = table_[member];
  return row.state == MemberState::suspect && now - row.changed > std::chrono::seconds{1};
}

void Claims::note_end_of_silence(TimePoint now, MemberIndex member) {
  if (last_silent_[0].member != member) last_silent_[1] = last_silent_[0];
  last_silent_[0] = {member, now};
}

bool Claims::others_were_silent(TimePoint now, MemberIndex except) const {
  const auto is_recent = [&](const Silence& silence) {
    return silence.member != except && silence.ended > now - dead_for_long;
  };
  return std::ranges::any_of(last_silent_, is_recent) ||
         suspicions_.any_of(
             [&](MemberIndex member) { return member != except && is_silent(now, member); });
}

// The member is alive at a new incarnation, or new to the table. It may have restarted.
void Claims::update_history(TimePoint now, MemberIndex member, bool unknown) {
  const Row& row = table_[member];
  const std::string_view name = row.identity->name();
  const Reconnect::Lost* lost = unknown ? reconnect_.find(name) : nullptr;
  if (lost != nullptr && row.incarnation <= lost->incarnation && context_.config.self_doubt) {
    context_.history.add_echo(now, row.identity, lost->since, lost->incarnation);
  }
  if (!context_.history.has(name)) return;
  // Every member sends this query, so add jitter in proportion to the cluster size.
  constexpr int askers_per_interval = 256;
  const Duration spread = context_.config.probing_interval *
                          static_cast<Duration::rep>(table_.size()) / askers_per_interval;
  context_.history.ask_at(name, now + context_.rng.below(spread + Duration{1}));
}

void Claims::apply_deferred_deaths(TimePoint now) {
  while (const auto death = deferred_.poll_due(now)) {
    const auto member = table_.find_unmoved(*death->who);
    if (!member) continue;
    apply_death(now, *member, death->incarnation, death->reporter, {Cause::claim});
  }
}

void Claims::expire_suspicions(TimePoint now) {
  while (const auto member = suspicions_.poll_expired(now)) {
    const Suspicions::Outcome outcome = suspicions_.outcome(table_[*member].suspicion);
    if (outcome.confirmations < outcome.wanted) {
      context_.reporter.count(Counter::suspicions_degraded);
    }
    const bool others_agree =
        outcome.witnessed || outcome.confirmations > 0 || outcome.accuser->name() != self()->name();
    const bool connected =
        context_.isolation.answered_since(now - context_.config.probing_interval);
    conclude_dead(now, *member, Evidence::silence, others_agree && connected);
  }
}

}  // namespace gossipod::swim
