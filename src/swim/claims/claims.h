// Claims: merges membership updates from gossip, push-pulls and the local detector. merge_rule.h
// has the rule. This class has its exceptions, such as a name at another address, and its
// consequences: what is gossiped, which suspicion begins or ends, and which event follows.
//
// SWIM 4.2; memberlist-compatible but for the quirks named in docs/migrating.md.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <optional>
#include <string_view>

#include "swim/claims/admissions.h"
#include "swim/claims/moves.h"
#include "swim/claims/refutation.h"
#include "swim/claims/stale_claims.h"
#include "swim/gossip/direct_gossip.h"
#include "swim/members/reconnect.h"

namespace gossipod::swim {

struct ClaimsParts {
  Context& context_;
  MemberTable& table_;
  Suspicions& suspicions_;
  Dissemination& dissemination_;
  Reconnect& reconnect_;
  RecentChanges& changes_;
  const Comparison& comparison_;
  Observations& observed_;
  DirectGossip& direct_;
  ChangeReporter& report_;
  LocalMember& local_;
};

class Claims : private ClaimsParts {
 public:
  explicit Claims(const ClaimsParts& parts) : ClaimsParts{parts} {}

  // What others claim. Validated here: nothing outside the limits gets in.
  // `from`: the address it came from, which may introduce only a limited number of members.
  void on_alive(TimePoint now, const Endpoint& from, const wire::Alive& claim);
  void on_deferred_alive(TimePoint now, const Identity& who, Incarnation incarnation);
  void on_suspect(TimePoint now, const wire::Suspect& claim, const Sender& sender);
  // The same from a table, which does not say who suspects: it begins a suspicion, in our name, but
  // confirms none. One accuser would be many otherwise, by as many as compared tables.
  void on_indirect_suspect(TimePoint now, const wire::Suspect& claim);
  void on_dead(TimePoint now, const wire::Dead& claim, const Sender& sender);

  // A goodbye; or, if somebody else is named who says so, that we are dead. Returns who says so.
  IdentityRef leave(TimePoint now, std::string_view by = {});
  // As if it had left. False: nobody of that name is listed or lost.
  [[nodiscard]] bool remove(TimePoint now, std::string_view name);

  // True if any member is suspected, or an accusation is deferred.
  [[nodiscard]] bool has_doubts() const { return suspicions_.size() > 0 || !deferred_.empty(); }
  // True if another address has recently claimed the member's name.
  [[nodiscard]] bool has_conflict(TimePoint now, MemberIndex member) const {
    return conflicts_.has(now, *table_[member].identity);
  }
  // True if another member, still listed at its old address, has claimed this member's address.
  [[nodiscard]] bool is_address_disputed(TimePoint now, MemberIndex member) const {
    const IdentityRef rival = conflicts_.rival_of(now, *table_[member].identity);
    return rival && table_.find_unmoved(*rival);
  }
  [[nodiscard]] bool defers_leave_of(std::string_view name) const {
    const DeferredClaim* const waiting = deferred_.find(name);
    return waiting != nullptr && waiting->belief.state == MemberState::left;
  }
  // Reports a suspicion that was withheld from the application, if there is one.
  void reveal_suspicion(TimePoint now, MemberIndex member);

  // Returns a deferred accusation whose member has to be challenged.
  [[nodiscard]] std::optional<DeferredClaim> take_challenge() {
    return deferred_.poll_unchallenged();
  }

  void apply_due_accusations(TimePoint now);
  void apply_due_rejoins(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const {
    return std::min({suspicions_.next_deadline(), deferred_.next_deadline(),
                     deferred_rejoins_.next_deadline()});
  }

  // While this is on, new members are not gossiped, because the others know or fetch them.
  void keep_to_ourselves(bool on) { to_ourselves_ = on; }
  // Removes the new members from the gossip queue.
  void forget_newcomers();

  // Gossips a live member again.
  void remind(MemberIndex member);

  // How many members were learned of so far; those that came back included.
  [[nodiscard]] std::uint64_t learned() const { return learned_; }
  [[nodiscard]] const IdentityRef& self() const { return table_[context_.self].identity; }

  // --- The steps from which Verdicts builds its updates
  void accuse(TimePoint now, MemberIndex member, Incarnation incarnation, const IdentityRef& from,
              Cause cause, bool unreported = false);
  void begin_suspicion(TimePoint now, MemberIndex member, Incarnation incarnation,
                       const IdentityRef& from, TimePoint start);
  void lift_suspicion(TimePoint now, MemberIndex member);
  void mark_dead(TimePoint now, MemberIndex member, Incarnation incarnation,
                 const IdentityRef& given, const Reason& reason);
  void spread_accusation(MemberIndex member, MemberState state, const IdentityRef& from);
  void report_suspect(TimePoint now, MemberIndex member, const IdentityRef& from, Cause cause);
  void report_alive_again(TimePoint now, MemberIndex member, bool unreported = false);
  [[nodiscard]] Suspicions::Course usual_course(TimePoint now, MemberIndex member) const;
  [[nodiscard]] Duration damped(TimePoint now, MemberIndex member, Duration timeout) const;
  void extend_deferral(TimePoint now, const Identity& who) { stale_.extend_deferral(now, who); }

 private:
  // --- It lives
  void adopt(TimePoint now, MemberIndex member, IdentityRef identity, Incarnation incarnation);
  [[nodiscard]] std::optional<Counter> no_room(TimePoint now, const Endpoint& from,
                                               const IdentityFields& fields);
  [[nodiscard]] std::optional<Counter> no_room_to_grow(TimePoint now, const Endpoint& from,
                                                       const Row& row,
                                                       const IdentityFields& fields);
  [[nodiscard]] bool allowed(const wire::Alive& claim) const;
  // The name is claimed at another address than we know. If it may not move, that is all.
  [[nodiscard]] bool may_move(TimePoint now, MemberIndex known, const wire::Alive& claim,
                              const IdentityFields& fields);

  // --- It may have failed
  [[nodiscard]] std::optional<MemberIndex> accused(TimePoint now, std::string_view node,
                                                   std::string_view from, Incarnation incarnation);
  void share_suspicion(TimePoint now, MemberIndex member, const IdentityRef& from);
  void update_history(TimePoint now, MemberIndex member, bool was_dead);

  void apply_deferred(TimePoint now, const DeferredClaim& accusation);

  // --- It failed, or left
  void apply_death(TimePoint now, MemberIndex member, Incarnation incarnation,
                   const IdentityRef& from, Reason reason);
  void give_up(TimePoint now, std::string_view accuser);
  void restore_lost(TimePoint now, std::string_view name, Incarnation incarnation);
  void mark_dead_as_left(TimePoint now, MemberIndex member, Incarnation incarnation);

  Moves moves_{context_.config.gossip_to_the_dead};
  DeferredClaims deferred_rejoins_;
  Admissions admissions_{context_.config.members_per_source_max};
  DeferredClaims deferred_;
  ReportedConflicts conflicts_;
  StaleClaims stale_{{{context_, table_},
                      observed_,
                      comparison_,
                      suspicions_,
                      conflicts_,
                      deferred_,
                      dissemination_,
                      changes_}};
  Refutation refutation_{{context_, table_, dissemination_, report_, local_, observed_}};
  std::uint64_t learned_ = 0;
  bool to_ourselves_ = false;
};

}  // namespace gossipod::swim
