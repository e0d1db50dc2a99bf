// Claims: every claim about every member goes through here, from gossip, push-pull, our own probes
// or ourselves; this is the only place where beliefs change. The rule itself is merge_rule.h; here
// are its exceptions (ourselves, other addresses) and its consequences: what is told on, which
// suspicion begins or ends, what the application hears. claims.cc has the claims about members,
// refutation.cc our answers to those about ourselves, moving.cc what we say when our address
// changes, detector/verdicts.cc what our own failure detector claims, and detector/stale_claims.cc
// the accusations that may be out of date.
//
// SWIM 4.2; memberlist-compatible but for the quirks named in docs/migrating.md.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <vector>

#include "swim/claims/admissions.h"
#include "swim/claims/deferred_accusations.h"
#include "swim/claims/deferred_rejoins.h"
#include "swim/claims/moves.h"
#include "swim/claims/reported_conflicts.h"
#include "swim/claims/suspicions.h"
#include "swim/common/context.h"
#include "swim/detector/recent_senders.h"
#include "swim/gossip/direct_gossip.h"
#include "swim/gossip/dissemination.h"
#include "swim/health/observations.h"
#include "swim/members/comparison.h"
#include "swim/members/member_table.h"
#include "swim/members/recent_changes.h"
#include "swim/members/reconnect.h"

namespace gossipod::swim {

// Why a member is suspected or gone: for the application, not for the rule.
struct Reason {
  Cause cause = Cause::unknown;
  IdentityRef accuser{};
  std::uint32_t confirmations = 0;
  Evidence evidence = Evidence::none;
  bool local = false;    // others are not told
  bool removed = false;  // see Row::removed
};

// What our own probes found out about a member that does not answer.
struct Finding {
  TimePoint suspect_at;    // the ordinary suspicion timeout counts from then
  bool local = false;      // the fault may be ours, so nobody is told
  bool witnessed = false;  // a helper could not reach it either
  bool checked = false;    // by all routes
  bool refused = false;    // its host refused a connection
  // If others confirm, it is dead after this much silence. 0: the ordinary timeout only.
  TimePoint silent_since{};
  Duration tolerated{};
  // The number of members at suspect_at if that is in the past, or else 0.
  std::size_t cluster_size = 0;
};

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
};

class Claims : private ClaimsParts {
 public:
  // Who has just sent an accusation. Empty if it may be old: it waited in the socket during a
  // stall, or is a record in the member list of a third member.
  using Sender = std::optional<Endpoint>;

  explicit Claims(const ClaimsParts& parts) : ClaimsParts{parts} {}

  // We are, with this identity: the first claim of all, and a join for the application.
  void begin(TimePoint now, IdentityRef self, Incarnation incarnation);

  // What others claim. Validated here: nothing outside the limits gets in.
  // `from`: the address it came from, which may tell of so many new members only.
  void on_alive(TimePoint now, const Endpoint& from, const wire::Alive& claim);
  void on_deferred_alive(TimePoint now, const Identity& who, Incarnation incarnation);
  void on_suspect(TimePoint now, const wire::Suspect& claim, const Sender& sender);
  // The same from a table, which does not say who suspects: it begins a suspicion, in our name, but
  // confirms none. One accuser would be many otherwise, by as many as compared tables.
  void on_indirect_suspect(TimePoint now, const wire::Suspect& claim);
  void on_dead(TimePoint now, const wire::Dead& claim, const Sender& sender);

  // What we claim.
  void suspect(TimePoint now, MemberIndex member, const Finding& finding);
  // Ends a suspicion of ours early. Without a witness others are not told.
  void conclude_dead(TimePoint now, MemberIndex member, Evidence evidence, bool witnessed);
  // A goodbye; or, if somebody else is named who says so, that we are dead. Returns who says so.
  IdentityRef leave(TimePoint now, std::string_view by = {});
  void announce(TimePoint now, IdentityRef identity, OperationId operation);  // our new identity
  // As if it had left. False: nobody of that name is known, nor looked for.
  [[nodiscard]] bool remove(TimePoint now, std::string_view name);

  // We are reached elsewhere from now on, as this identity says: a goodbye, and when we
  // move_leave_sent(), a while in which others pass it on; these operations wait for what follows.
  void move(TimePoint now, IdentityRef identity, OperationId operation);
  [[nodiscard]] bool move_leave_sent() const;
  void schedule_arrival(TimePoint now, std::vector<OperationId>& operations);
  // Who we were before we moved last, and our number then.
  struct Former {
    IdentityRef who;
    Incarnation number;
  };
  [[nodiscard]] const std::optional<Former>& former() const { return former_; }

  // It answered a ping of ours. If it is suspected, that is no contradiction, but nothing that the
  // dead do either: its suspicion begins anew, or ends if nobody else knows of it.
  void answered(TimePoint now, MemberIndex member);
  // Something has arrived from a member that is suspected or being probed.
  void on_heard(TimePoint now, MemberIndex member);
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
    const Accusation* const waiting = deferred_.find(name);
    return waiting != nullptr && waiting->belief.state == MemberState::left;
  }
  // Reports a suspicion that was withheld from the application, if there is one.
  void reveal_suspicion(TimePoint now, MemberIndex member);
  [[nodiscard]] std::optional<Suspicions::Call> poll_call(TimePoint now) {
    return suspicions_.poll_call(now);
  }

  // Returns a deferred accusation whose member has to be challenged.
  [[nodiscard]] std::optional<Accusation> take_challenge() { return deferred_.poll_unchallenged(); }

  // Suspicions that are over become deaths; the dead may return elsewhere.
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const {
    return std::min({suspicions_.next_deadline(), deferred_.next_deadline(),
                     deferred_rejoins_.next_deadline(), arrive_at_});
  }
  // The process was stopped for that long: nobody is accused for it.
  void excuse(TimePoint now, Duration lateness) {
    suspicions_.delay(lateness, now, context_.config.ack_timeout / 2);
  }

  // While this is on, new members are not told on: whoever could want to hear of them has heard, or
  // asks for himself.
  void keep_to_ourselves(bool on) { to_ourselves_ = on; }
  // Nor are those that we have begun to tell of.
  void forget_newcomers();

  // Tells of a live member as if it were news.
  void remind(MemberIndex member);

  // How many members were learned of so far; those that came back included.
  [[nodiscard]] std::uint64_t learned() const { return learned_; }
  [[nodiscard]] const IdentityRef& self() const { return table_[context_.self].identity; }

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
  [[nodiscard]] IdentityRef accuser(std::string_view name) const;
  void accuse(TimePoint now, MemberIndex member, Incarnation incarnation, const IdentityRef& from,
              Cause cause, bool unreported = false);
  void begin_suspicion(TimePoint now, MemberIndex member, Incarnation incarnation,
                       const IdentityRef& from, TimePoint start);
  void share_suspicion(TimePoint now, MemberIndex member, const IdentityRef& from);
  void report_suspect(TimePoint now, MemberIndex member, const IdentityRef& from, Cause cause);
  void report_alive_again(TimePoint now, MemberIndex member, bool unreported = false);
  [[nodiscard]] Suspicions::Course usual_course(TimePoint now, MemberIndex member) const;
  void confirm(TimePoint now, MemberIndex member, const Finding& finding);
  void update_history(TimePoint now, MemberIndex member, bool was_dead);
  [[nodiscard]] Duration damped(TimePoint now, MemberIndex member, Duration timeout) const;
  void expire_suspicions(TimePoint now);
  void lift_suspicion(TimePoint now, MemberIndex member);
  void spread_accusation(MemberIndex member, MemberState state, const IdentityRef& from);

  // --- The accusation may be stale
  [[nodiscard]] bool is_silent(TimePoint now, MemberIndex member) const;
  // Accusations of `except` are not doubted for this reason.
  void note_end_of_silence(TimePoint now, std::optional<MemberIndex> except);
  [[nodiscard]] bool others_were_silent(TimePoint now, MemberIndex except) const;
  [[nodiscard]] bool may_have_crossed(TimePoint now, MemberIndex member, MemberState state,
                                      std::optional<MemberIndex> accuser,
                                      const Endpoint& sender) const;
  [[nodiscard]] bool may_be_stale(TimePoint now, MemberIndex member, MemberState state,
                                  std::string_view accuser, const Sender& sender) const;
  [[nodiscard]] Duration time_to_refute(const Identity& who) const;
  [[nodiscard]] bool could_have_refuted(TimePoint now, MemberIndex member) const;
  [[nodiscard]] bool defers(TimePoint now, MemberIndex member, const Belief& belief,
                            std::string_view reporter, const Sender& sender);
  [[nodiscard]] bool defers_leave(TimePoint now, MemberIndex member, const wire::Dead& leave,
                                  const Sender& sender);
  void extend_deferral(TimePoint now, const Identity& who);
  void apply_deferred(TimePoint now, const Accusation& accusation);

  // --- It failed, or left
  void mark_dead(TimePoint now, MemberIndex member, Incarnation incarnation,
                 const IdentityRef& given, const Reason& reason);
  void apply_death(TimePoint now, MemberIndex member, Incarnation incarnation,
                   const IdentityRef& from, Reason reason);
  void give_up(TimePoint now, std::string_view accuser);
  void restore_lost(TimePoint now, std::string_view name, Incarnation incarnation);
  void mark_dead_as_left(TimePoint now, MemberIndex member, Incarnation incarnation);

  // --- Refutation: it was about ourselves
  void refute(TimePoint now, Incarnation accused, std::string_view by);
  void refute_again(TimePoint now);
  void on_alive_self(TimePoint now, const wire::Alive& claim);
  void keep_our_name(TimePoint now, Incarnation claimed);
  void gossip_self(OperationId operation = 0);  // that we live; not into our own goodbye
  void arrive();
  [[nodiscard]] bool is_former_self(const Endpoint& at, Incarnation claimed) const;

  void remember(TimePoint now, MemberIndex member, const IdentityRef& accuser = {}) {
    changes_.add(now, member, table_.digest(), accuser);
  }

  // --- What the application and the log hear
  void note(TimePoint now, Fact::Id id, MemberIndex member, std::string_view by = {});
  void note_state(MemberIndex member, std::string_view by = {}, const Reason& reason = {});
  void tell(Event::Kind kind, MemberIndex member, const IdentityRef& by = {},
            const Reason& reason = {});
  void refuse(TimePoint now, Counter counter, std::string_view member, std::string_view reason);

  Moves moves_{context_.config.gossip_to_the_dead};
  DeferredRejoins deferred_rejoins_;
  Admissions admissions_{context_.config.members_per_source_max};
  DeferredAccusations deferred_;
  RecentSenders senders_;
  ReportedConflicts conflicts_;
  struct Silence {
    std::optional<MemberIndex> member;
    TimePoint ended = TimePoint::min();
  };
  std::array<Silence, 2> last_silent_{};  // two different members, the latest first
  std::uint64_t learned_ = 0;
  bool to_ourselves_ = false;
  TimePoint answered_at_{};  // when we last contradicted an accusation
  std::optional<Former> former_;
  TimePoint arrive_at_ = never;  // and then that we live
  std::vector<OperationId> arriving_;
};

}  // namespace gossipod::swim
