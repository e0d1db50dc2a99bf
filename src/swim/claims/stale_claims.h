// StaleClaims: accusations that may be stale: they crossed a network partition that has healed,
// waited in the socket during a stall, or were copied from another member list.
//
// The accused member gets the time to refute them before the application is notified. A gossiped
// suspicion takes its usual course, but is not reported at first. Anything else is deferred while
// the detector challenges the member. A leave counts as an accusation only if it may be a removal
// or come from a namesake.
#pragma once

#include <array>
#include <optional>
#include "swim/claims/deferred_claims.h"
#include "swim/claims/reported_conflicts.h"
#include "swim/claims/suspicions.h"
#include "swim/gossip/dissemination.h"
#include "swim/health/observations.h"
#include "swim/members/comparison.h"
#include "swim/members/node_view.h"

namespace gossipod::swim {

// Who has just sent an accusation. Empty if it may be old: it waited in the socket during a
// stall, or is a record in the member list of a third member.
using Sender = std::optional<Endpoint>;

struct StaleClaimsParts : NodeView {
  const Observations& observed_;
  const Comparison& comparison_;
  const Suspicions& suspicions_;
  const ReportedConflicts& conflicts_;
  DeferredClaims& deferred_;
  Dissemination& dissemination_;
  RecentChanges& changes_;
};

class StaleClaims : private StaleClaimsParts {
 public:
  explicit StaleClaims(const StaleClaimsParts& parts) : StaleClaimsParts{parts} {}

  [[nodiscard]] bool is_silent(TimePoint now, MemberIndex member) const;
  // Accusations of `except` are not doubted for this reason.
  void note_end_of_silence(TimePoint now, std::optional<MemberIndex> except);
  [[nodiscard]] bool may_be_stale(TimePoint now, MemberIndex member, MemberState state,
                                  std::string_view accuser, const Sender& sender) const;
  [[nodiscard]] bool defers(TimePoint now, MemberIndex member, const Belief& belief,
                            std::string_view reporter, const Sender& sender);
  [[nodiscard]] bool defers_leave(TimePoint now, MemberIndex member, const wire::Dead& leave,
                                  const Sender& sender);
  void extend_deferral(TimePoint now, const Identity& who);

 private:
  [[nodiscard]] bool others_were_silent(TimePoint now, MemberIndex except) const;
  [[nodiscard]] bool may_have_crossed(TimePoint now, MemberIndex member, MemberState state,
                                      std::optional<MemberIndex> accuser,
                                      const Endpoint& sender) const;
  [[nodiscard]] Duration time_to_refute(const Identity& who) const;
  [[nodiscard]] bool could_have_refuted(TimePoint now, MemberIndex member) const;

  struct Silence {
    std::optional<MemberIndex> member;
    TimePoint ended = TimePoint::min();
  };
  std::array<Silence, 2> last_silent_{};  // two different members, the latest first
};

}  // namespace gossipod::swim
