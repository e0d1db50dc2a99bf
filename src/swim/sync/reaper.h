// Reaper: forgets who has been gone for long enough, at the end of each round of probes, as
// memberlist does, and by a timer, since rounds are long in large groups. Never ourselves.
//
// Threads: none.
#pragma once

#include <gossipod/time.h>

#include "swim/common/context.h"
#include "swim/gossip/dissemination.h"
#include "swim/members/member_table.h"
#include "swim/sync/forgotten_members.h"

namespace gossipod::swim {

class Reaper {
 public:
  Reaper(Context& context, MemberTable& table, Dissemination& dissemination,
         ForgottenMembers& forgotten)
      : context_{context}, table_{table}, dissemination_{dissemination}, forgotten_{forgotten} {}

  void begin(TimePoint now) { next_at_ = now + interval(); }
  void reap(TimePoint now);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return next_at_; }

 private:
  [[nodiscard]] Duration interval() const;

  Context& context_;
  MemberTable& table_;
  Dissemination& dissemination_;
  ForgottenMembers& forgotten_;
  TimePoint next_at_ = never;
};

}  // namespace gossipod::swim
