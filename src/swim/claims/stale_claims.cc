#include "swim/claims/stale_claims.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "swim/common/formulas.h"

namespace gossipod::swim {

// A killed process is suspected for a fraction of a second, so crashes alone do not count.
bool StaleClaims::is_silent(TimePoint now, MemberIndex member) const {
  const Row& row = table_[member];
  return row.state == MemberState::suspect && now - row.changed > std::chrono::seconds{1};
}

void StaleClaims::note_end_of_silence(TimePoint now, std::optional<MemberIndex> except) {
  if (last_silent_[0].member != except) last_silent_[1] = last_silent_[0];
  last_silent_[0] = {except, now};
}

bool StaleClaims::others_were_silent(TimePoint now, MemberIndex except) const {
  const auto is_recent = [&](const Silence& silence) {
    return silence.member != except && silence.ended > now - dead_for_long;
  };
  return std::ranges::any_of(last_silent_, is_recent) ||
         suspicions_.any_of(
             [&](MemberIndex member) { return member != except && is_silent(now, member); });
}

// True if the accusation may have come from the other side of a partition.
bool StaleClaims::may_have_crossed(TimePoint now, MemberIndex member, MemberState state,
                                   std::optional<MemberIndex> accuser,
                                   const Endpoint& sender) const {
  const auto from = table_.find(sender);
  const bool is_death = state == MemberState::dead;
  // Any member may be behind an unknown address, or behind memberlist, which turns the deaths in
  // the member list of the other side into suspicions of its own.
  const bool is_from_memberlist = accuser && !comparison_.is_ours(*accuser);
  const bool is_anybody = !is_death && (!from || !comparison_.is_ours(*from) || is_from_memberlist);
  const Duration retention = std::max(dead_for_long, context_.config.gossip_to_the_dead);
  return std::ranges::any_of(table_.absences().all(), [&](const Absences::Absence& absence) {
    if (absence.has_left || absence.name_hash == table_[member].identity->name_hash()) return false;
    // Suspicions and removals cross even a partition that is too short for a verdict.
    const bool is_sign = absence.suspected || state == MemberState::left;
    if (!is_death && is_sign && absence.from > now - dead_for_long) return true;
    const bool is_sender = from && absence.name_hash == table_[*from].identity->name_hash();
    return (is_anybody || is_sender) && absence.until > now - retention;
  });
}

bool StaleClaims::may_be_stale(TimePoint now, MemberIndex member, MemberState state,
                               std::string_view accuser, const Sender& sender) const {
  const Identity& accused = *table_[member].identity;
  if (!context_.config.self_doubt || member == context_.self || sender == accused.endpoint()) {
    return false;
  }
  const auto by = table_.find(accuser);
  if (!sender || may_have_crossed(now, member, state, by, *sender) ||
      others_were_silent(now, member)) {
    return true;
  }
  // The reporter of a leave is the member itself, or a process with the same name.
  if (state == MemberState::left) return conflicts_.has(now, *table_[member].identity);
  return (by && is_gone(table_[*by].state)) ||
         observed_.history.round_trip(accused.name()) > Duration{0};
}

// Allows for the TCP ping of the challenge, which takes two round trips.
Duration StaleClaims::time_to_refute(const Identity& who) const {
  const Duration round_trip =
      std::max(context_.config.ack_timeout, observed_.round_trip_to(who.name()));
  return challenge_gap(context_.config) + 2 * round_trip;
}

// A death normally follows its suspicion after a delay, in which the member could have refuted it.
bool StaleClaims::could_have_refuted(TimePoint now, MemberIndex member) const {
  constexpr Duration gossip_time = std::chrono::milliseconds{100};
  const Row& row = table_[member];
  return row.state == MemberState::suspect &&
         now - row.changed >= gossip_time + observed_.round_trip_to(row.identity->name());
}

bool StaleClaims::defers(TimePoint now, MemberIndex member, const Belief& belief,
                         std::string_view reporter, const Sender& sender) {
  const Row& row = table_[member];
  if (!overrides(belief, row.belief())) return false;
  const bool is_death = belief.state == MemberState::dead;
  if (deferred_.covers(row.identity->name(), belief)) {
    return is_death || may_be_stale(now, member, belief.state, reporter, sender);
  }
  if (is_death && sender && could_have_refuted(now, member)) return false;
  if (!may_be_stale(now, member, belief.state, reporter, sender)) return false;
  deferred_.take(row.identity->name());
  if (deferred_.size() >= limits::lost_members_max) return false;  // it is applied at once
  deferred_.add(
      {row.identity, table_.identity_named(reporter), belief, now + time_to_refute(*row.identity)});
  return true;
}

bool StaleClaims::defers_leave(TimePoint now, MemberIndex member, const wire::Dead& leave,
                               const Sender& sender) {
  const bool is_contested = conflicts_.has(now, *table_[member].identity);
  const bool is_unmarked = leave.removed == 0 && !is_contested;
  // memberlist drops the mark when it forwards a removal.
  if (is_unmarked && (!sender || comparison_.is_ours(*sender))) return false;

  const Belief belief{MemberState::left, leave.incarnation};
  const bool is_repeated = deferred_.covers(leave.node, belief);
  const Sender origin = sender && leave.removed == wire::Dead::unchecked ? Endpoint{} : sender;
  if (!defers(now, member, belief, leave.from, origin)) return false;
  if (is_repeated) return true;

  // memberlist moves a member that has left to the address in any alive message, however old.
  dissemination_.forget(member);
  changes_.withhold(member);
  // memberlist would apply a late leave to one of its members that has just restarted elsewhere,
  // but relies on every member to forward its gossip. So the leave is forwarded now or never.
  if (sender && !is_contested && comparison_.on() && !comparison_.is_ours(member)) {
    deferred_.keep_local(leave.node);
    if (is_unmarked) dissemination_.forward_leave(member, leave.incarnation);
  }
  return true;
}

// The refutation may follow the first ack, or come with a second one: memberlist answers first.
void StaleClaims::extend_deferral(TimePoint now, const Identity& who) {
  const DeferredClaim* const waiting = deferred_.find(who.name());
  if (waiting == nullptr || waiting->answered) return;
  DeferredClaim again{waiting->who, waiting->reporter, waiting->belief, now + time_to_refute(who),
                      waiting->local};
  again.answered = true;
  deferred_.take(who.name());
  deferred_.add(std::move(again));
}

}  // namespace gossipod::swim
