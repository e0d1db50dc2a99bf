// Return damping (Config::return_damping), after RFC 2439: a process that has failed repeatedly is
// reported as back only when it has not been suspected for a while.
//
// The protocol treats it as a member all the time. Only the application does not see it.
#include <vector>

#include "swim/members/claims.h"

namespace gossipod::swim {

// Whether it is the same process is not known yet: see release_restarted().
void Claims::hold_return(TimePoint now, MemberIndex member) {
  const Duration time = context_.config.return_damping;
  if (time == Duration{0}) return;
  const Row& row = table_[member];
  if (!is_gone(row.state) || !context_.history.flaps_repeatedly(now, row.identity->name())) return;
  // A node that is isolated cannot tell whose fault the failures were.
  if (context_.isolation.isolated()) return;
  table_.set_hidden(member, true);
  held_.hold(member, now + time);
}

void Claims::release_restarted(TimePoint now) {
  if (held_.all().empty() || !context_.history.take_answers()) return;
  const std::vector<HeldReturns::Held> all = held_.all();
  for (const HeldReturns::Held& held : all) {
    if (context_.history.may_be_same_process(table_[held.member].identity->name())) continue;
    release_return(now, held.member);
  }
}

void Claims::release_return(TimePoint now, MemberIndex member) {
  held_.remove(member);
  table_.set_hidden(member, false);
  report_join(now, member);
  const Row& row = table_[member];
  if (row.state == MemberState::suspect && !row.unreported) {
    report_suspect(now, member, suspicions_.outcome(row.suspicion).accuser, Cause::claim);
  }
}

}  // namespace gossipod::swim
