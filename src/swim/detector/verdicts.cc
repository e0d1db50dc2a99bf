#include "swim/detector/verdicts.h"

#include <algorithm>

#include "swim/common/formulas.h"

namespace gossipod::swim {

void Verdicts::suspect(TimePoint now, MemberIndex member, const Finding& finding) {
  const Row& row = table_[member];
  if (context_.config.level != Level::suspicion) {
    return claims_.mark_dead(now, member, row.incarnation, claims_.self(), {Cause::own_probe});
  }
  if (finding.local && row.state == MemberState::alive) {
    claims_.begin_suspicion(now, member, row.incarnation, claims_.self(),
                            std::max(now, finding.suspect_at));
    table_.set_local(member, true);
    claims_.report_suspect(now, member, claims_.self(), Cause::own_probe);
  } else if (row.suspicion == no_slot || (row.local && !finding.local)) {
    claims_.accuse(now, member, row.incarnation, claims_.self(), Cause::own_probe);
  } else {
    confirm(now, member, finding);
  }
  if (row.suspicion == no_slot) return;
  claims_.reveal_suspicion(now, member);

  Suspicions::Course course = claims_.usual_course(now, member);
  course.checked = finding.checked;
  course.witnessed = finding.witnessed;
  course.refused = finding.refused;
  // Plain SWIM would not wait for members that joined while this node was checking.
  if (finding.cluster_size > 0) {
    const std::uint32_t multiplier = context_.config.suspicion_multiplier;
    course.wanted = std::min(course.wanted, confirmations_wanted(multiplier, finding.cluster_size));
  }
  // If this node has missed a change of address, the others cannot confirm the old one's silence.
  if (finding.witnessed && claims_.has_conflict(now, member) &&
      may_skip_confirmations(context_.config, course.low)) {
    course.wanted = 0;
  }
  TimePoint start = finding.suspect_at;
  const Duration tolerated = claims_.damped(now, member, finding.tolerated);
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

// Our own confirmation always shortens our timeout, but is not sent if the fault may be ours.
void Verdicts::confirm(TimePoint now, MemberIndex member, const Finding& finding) {
  const std::uint32_t slot = table_[member].suspicion;
  const Suspicions::Outcome before = suspicions_.outcome(slot);
  const bool counted = suspicions_.confirm(slot, claims_.self(), now);
  if (counted) report_.log(now, Fact::Id::confirmed, member, claims_.self()->name());
  const bool withheld = context_.config.self_doubt && finding.witnessed && !before.witnessed &&
                        suspicions_.is_accuser(slot, claims_.self()->name());
  if (!finding.local && (counted || withheld)) {
    claims_.spread_accusation(member, MemberState::suspect, claims_.self());
  }
}

void Verdicts::answered(TimePoint now, MemberIndex member) {
  const Row& row = table_[member];
  claims_.extend_deferral(now, *row.identity);
  if (row.suspicion == no_slot) return;
  if (row.local) {
    claims_.lift_suspicion(now, member);
    table_.set_state(member, MemberState::alive, now);
    report_.log_state(member);
    return claims_.report_alive_again(now, member);
  }
  if (!context_.config.last_calls) return;
  suspicions_.begin_anew(row.suspicion, claims_.usual_course(now, member), now);
  context_.reporter.count(Counter::suspects_answered);
}

void Verdicts::conclude_dead(TimePoint now, MemberIndex member, Evidence evidence, bool witnessed) {
  const Row& row = table_[member];
  if (row.suspicion == no_slot) return;
  const Suspicions::Outcome outcome = suspicions_.outcome(row.suspicion);
  const bool local = context_.config.self_doubt && !witnessed;
  claims_.mark_dead(now, member, row.incarnation, claims_.self(),
                    {Cause::suspicion, outcome.accuser, outcome.confirmations, evidence, local});
}

void Verdicts::on_heard(TimePoint now, MemberIndex member) {
  const Config& config = context_.config;
  if (!config.private_checks) return;
  Duration memory = suspicion_low(config, table_.size());
  if (config.witness_timeout > Duration{0}) memory = std::min(memory, config.witness_timeout);
  memory += observed_.round_trip_to(table_[member].identity->name());
  std::erase_if(senders_,
                [&](const Sender& one) { return one.member == member || one.heard_until <= now; });
  senders_.push_back({member, now + memory});
}

void Verdicts::expire_suspicions(TimePoint now) {
  while (const auto member = suspicions_.poll_expired(now)) {
    const std::uint32_t slot = table_[*member].suspicion;
    const Suspicions::Outcome outcome = suspicions_.outcome(slot);
    // A member that still sends packets gets the longest timeout, which memberlist never exceeds.
    // If no other member has trouble with it, the fault is local and there is no limit.
    const TimePoint limit =
        table_[*member].local ? never : outcome.start + claims_.usual_course(now, *member).high;
    const auto sender = std::ranges::find(senders_, *member, &Sender::member);
    if (sender != senders_.end() && std::min(sender->heard_until, limit) > now) {
      suspicions_.postpone(slot, std::min(sender->heard_until, limit));
      continue;
    }
    if (outcome.confirmations < outcome.wanted) {
      context_.reporter.count(Counter::suspicions_degraded);
    }
    const bool others_agree = outcome.witnessed || outcome.confirmations > 0 ||
                              outcome.accuser->name() != claims_.self()->name();
    const bool connected =
        observed_.isolation.answered_since(now - context_.config.probing_interval);
    conclude_dead(now, *member, outcome.refused ? Evidence::refused : Evidence::silence,
                  others_agree && connected);
  }
}

}  // namespace gossipod::swim
