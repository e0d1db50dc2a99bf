// RecentSenders: the members that have sent anything to this node while it was waiting for them.
//
// A packet is no proof that its sender can be reached, so it does not end a suspicion. It only
// postpones the verdict: see Verdicts::expire_suspicions.
//
// Bounded: one entry for each such member that was heard within `memory`.
#pragma once

#include <gossipod/numbers.h>
#include <gossipod/time.h>

#include <algorithm>
#include <vector>

namespace gossipod::swim {

class RecentSenders {
 public:
  RecentSenders() { senders_.reserve(1); }

  void add(TimePoint now, MemberIndex member, Duration memory) {
    std::erase_if(senders_,
                  [&](const Sender& one) { return one.member == member || one.until <= now; });
    senders_.push_back({member, now + memory});
  }

  // Returns the time until which the member counts as recently heard.
  [[nodiscard]] TimePoint heard_until(MemberIndex member) const {
    const auto found = std::ranges::find(senders_, member, &Sender::member);
    return found != senders_.end() ? found->until : TimePoint::min();
  }

 private:
  struct Sender {
    MemberIndex member;
    TimePoint until;
  };

  std::vector<Sender> senders_;
};

}  // namespace gossipod::swim
