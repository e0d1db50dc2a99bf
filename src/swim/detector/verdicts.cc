// The membership updates that the local failure detector creates, and which of them are gossiped.
//
// A suspicion is gossiped unless the fault may be local. A death is gossiped only if another member
// agrees and our network worked recently. Otherwise the state stays local (Row::local).
#include <algorithm>

#include "swim/claims/claims.h"
#include "swim/common/formulas.h"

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
  reveal_suspicion(now, member);

  Suspicions::Course course = usual_course(now, member);
  course.checked = finding.checked;
  course.witnessed = finding.witnessed;
  course.refused = finding.refused;
  // Plain SWIM would not wait for members that joined while this node was checking.
  if (finding.cluster_size > 0) {
    const std::uint32_t multiplier = context_.config.suspicion_multiplier;
    course.wanted = std::min(course.wanted, confirmations_wanted(multiplier, finding.cluster_size));
  }
  // If this node has missed a change of address, the others cannot confirm the old one's silence.
  if (finding.witnessed && has_conflict(now, member) &&
      may_skip_confirmations(context_.config, course.low)) {
    course.wanted = 0;
  }
  TimePoint start = finding.suspect_at;
  const Duration tolerated = damped(now, member, finding.tolerated);
  const Duration round_trip = observed_.round_trip_to(row.identity->name());
  if (tolerated > Duration{0} && tolerated + round_trip <= course.low) {
    course.low = tolerated + round_trip;
    course.high = tolerated * context_.config.suspicion_max_multiplier + round_trip;
    course.first_call = tolerated / 2;
    // Dead members that are still in the table cannot confirm.
    const std::size_t live = table_.live();
    if (live - 2 < course.wanted) course.wanted = static_cast<std::uint32_t>(live - 2);
    // However long the probes took, leave half of the timeout for a refutation.
    start = std::min(start, std::max(finding.silent_since, now - tolerated / 2));
  }
  suspicions_.change(row.suspicion, course, start, now);
}

Duration Claims::damped(TimePoint now, MemberIndex member, Duration timeout) const {
  if (!context_.config.flap_damping) return timeout;
  return observed_.history.damped(now, table_[member].identity->name(), timeout);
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
  extend_deferral(now, *row.identity);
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

void Claims::on_heard(TimePoint now, MemberIndex member) {
  const Config& config = context_.config;
  if (!config.private_checks) return;
  Duration memory = suspicion_low(config, table_.size());
  if (config.witness_timeout > Duration{0}) memory = std::min(memory, config.witness_timeout);
  senders_.add(now, member, memory + observed_.round_trip_to(table_[member].identity->name()));
}

void Claims::expire_suspicions(TimePoint now) {
  while (const auto member = suspicions_.poll_expired(now)) {
    const std::uint32_t slot = table_[*member].suspicion;
    const Suspicions::Outcome outcome = suspicions_.outcome(slot);
    // A member that still sends packets gets the longest timeout, which memberlist never exceeds.
    // If no other member has trouble with it, the fault is local and there is no limit.
    const TimePoint limit =
        table_[*member].local ? never : outcome.start + usual_course(now, *member).high;
    const TimePoint extended = std::min(senders_.heard_until(*member), limit);
    if (extended > now) {
      suspicions_.postpone(slot, extended);
      continue;
    }
    if (outcome.confirmations < outcome.wanted) {
      context_.reporter.count(Counter::suspicions_degraded);
    }
    const bool others_agree =
        outcome.witnessed || outcome.confirmations > 0 || outcome.accuser->name() != self()->name();
    const bool connected =
        observed_.isolation.answered_since(now - context_.config.probing_interval);
    conclude_dead(now, *member, outcome.refused ? Evidence::refused : Evidence::silence,
                  others_agree && connected);
  }
}

}  // namespace gossipod::swim
