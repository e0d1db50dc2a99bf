// Verdicts: the updates that the local failure detector creates, and which of them are gossiped.
//
// A suspicion is gossiped unless the fault may be local. A death is gossiped only if another member
// agrees and our network worked recently. Otherwise the state stays local (Row::local).
#pragma once

#include <optional>
#include <vector>
#include "swim/claims/claims.h"

namespace gossipod::swim {

// What our own probes found out about a member that does not answer.
struct Finding {
  TimePoint suspect_at;    // the ordinary suspicion timeout counts from then
  bool local = false;      // the fault may be ours, so it is not gossiped
  bool witnessed = false;  // a helper could not reach it either
  bool checked = false;    // by all routes
  bool refused = false;    // its host refused a connection
  // If others confirm, it is dead after this much silence. 0: the ordinary timeout only.
  TimePoint silent_since{};
  Duration tolerated{};
  // The number of members at suspect_at if that is in the past, or else 0.
  std::size_t cluster_size = 0;
};

struct VerdictsParts {
  Context& context_;
  MemberTable& table_;
  const Observations& observed_;
  Suspicions& suspicions_;
  Claims& claims_;
  ChangeReporter& report_;
};

class Verdicts : private VerdictsParts {
 public:
  explicit Verdicts(const VerdictsParts& parts) : VerdictsParts{parts} { senders_.reserve(1); }

  void suspect(TimePoint now, MemberIndex member, const Finding& finding);
  // Ends a suspicion of ours early. Without a witness the death is not gossiped.
  void conclude_dead(TimePoint now, MemberIndex member, Evidence evidence, bool witnessed);
  // It answered a ping of ours. If it is suspected, that is no contradiction, but nothing that the
  // dead do either: its suspicion begins anew, or ends if nobody else knows of it.
  void answered(TimePoint now, MemberIndex member);
  // Something has arrived from a member that is suspected or being probed.
  void on_heard(TimePoint now, MemberIndex member);
  [[nodiscard]] std::optional<Suspicions::Call> poll_call(TimePoint now) {
    return suspicions_.poll_call(now);
  }
  void expire_suspicions(TimePoint now);

 private:
  // A packet is no proof that its sender can be reached, so it only postpones the verdict.
  struct Sender {
    MemberIndex member;
    TimePoint heard_until;
  };

  void confirm(TimePoint now, MemberIndex member, const Finding& finding);

  std::vector<Sender> senders_;  // one for each member that on_heard() has reported recently
};

}  // namespace gossipod::swim
